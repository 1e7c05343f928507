/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.messaging;

import io.quorate.cluster.Cluster;
import io.quorate.cluster.TopicStatus;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Tells when this node's own handlers of a topic have stopped: they may be waiting for the very
 * channel that waits for them. Safe for use from any thread.
 */
final class Standstill {
  private static final Duration LONG = Duration.ofSeconds(30);

  private final Cluster cluster;
  private final String topic;
  private OptionalLong position = OptionalLong.empty();
  private long sinceNanos;

  Standstill(Cluster cluster, String topic) {
    this.cluster = cluster;
    this.topic = topic;
  }

  /** Whether the slowest has had the same message at every call for half a minute. */
  synchronized boolean isLong() {
    OptionalLong now =
        cluster.topics().stream()
            .filter(each -> each.topic().equals(topic))
            .flatMap(each -> each.subscribers().stream())
            .filter(
                each -> each.nodeId().equals(cluster.nodeId()) && each.holds() && each.lag() > 0)
            .mapToLong(TopicStatus.Subscriber::ack)
            .min();
    if (!now.equals(position)) {
      position = now;
      sinceNanos = System.nanoTime();
    }
    return now.isPresent() && System.nanoTime() - sinceNanos >= LONG.toNanos();
  }
}
