/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.topics;

/** Notified of changes to this node's topics; called on the apply thread, must be quick. */
public interface TopicListener {
  /** Nobody listens. */
  TopicListener NONE =
      new TopicListener() {
        @Override
        public void onEntry(long index) {}

        @Override
        public void onCreated(Topic topic) {}

        @Override
        public void onAppended(Topic topic) {}

        @Override
        public void onSubscriptionsChanged() {}
      };

  /** This entry has messages, each of which is reported next; may be called more than once. */
  void onEntry(long index);

  /** There is a new topic; its first message is reported next. */
  void onCreated(Topic topic);

  /** A topic has a message more. */
  void onAppended(Topic topic);

  /** Cursors were registered or removed, or all was loaded from a snapshot. */
  void onSubscriptionsChanged();
}
