/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.spi;

import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The topic whose message the current thread is handling. A publish from such a thread does not
 * wait for that topic's window, which only the handler itself could open. The node sets it around
 * each {@link TopicInvoker}; an integration that continues the work on another thread sets it
 * there.
 */
public final class HandledTopic {
  private static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

  private HandledTopic() {}

  /** The topic, or empty outside a handler. */
  public static Optional<String> current() {
    return Optional.ofNullable(CURRENT.get());
  }

  /** Runs the body on this thread as part of the handling of a message of the topic. */
  public static <T extends @Nullable Object> T call(String topic, Callable<T> body)
      throws Exception {
    Optional<String> outer = current();
    CURRENT.set(topic);
    try {
      return body.call();
    } finally {
      outer.ifPresentOrElse(CURRENT::set, CURRENT::remove);
    }
  }
}
