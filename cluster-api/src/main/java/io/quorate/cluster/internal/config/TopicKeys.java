/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.internal.config;

import java.time.Duration;
import java.util.List;

/** The keys {@code quorate.topics.*}. */
final class TopicKeys {
  private TopicKeys() {}

  static List<KeyDefinition> definitions() {
    return List.of(
        new KeyDefinition(
            "quorate.topics.window",
            "number",
            "1024",
            "How many messages of a topic the slowest live node's handler may be behind before"
                + " publishing to it waits.",
            "Publishers wait for acknowledgements on their way.",
            "A slow handler is noticed late, and more is delivered again after a crash.",
            ConfigValues.integer(1, 1 << 20)),
        new KeyDefinition(
            "quorate.topics.retry",
            "duration",
            "1500ms",
            "How long after a failure a handler gets the message again; doubled with every failure,"
                + " up to sixteen times this.",
            "A handler that waits for something else fails often.",
            "A topic stands still for long after one failure.",
            ConfigValues.duration(Duration.ofMillis(1), Duration.ofHours(1))),
        new KeyDefinition(
            "quorate.topics.max-deliveries",
            "number",
            "16",
            "How often a handler gets a message that it fails on, before the message goes to"
                + " dead-letter.<topic>.",
            "What would pass by itself becomes a dead letter.",
            "One bad message holds up its topic for long.",
            ConfigValues.integer(1, 1_000_000)),
        new KeyDefinition(
            "quorate.topics.cursor-interval",
            "duration",
            "1s",
            "How often the leader writes acknowledged positions to the log, when they changed.",
            "Log entries for little.",
            "More is delivered again after a crash.",
            ConfigValues.duration(Duration.ofMillis(100), Duration.ofMinutes(10))),
        new KeyDefinition(
            "quorate.topics.retain-count",
            "number",
            "65536",
            "Messages of one topic that are retained; the oldest go, acknowledged or not. The"
                + " leader's value counts for all nodes, as with the other limits.",
            "A node that was away for a short time gets a gap.",
            "Memory on every node, and large snapshots.",
            ConfigValues.integer(1, 1 << 24)),
        new KeyDefinition(
            "quorate.topics.retain-bytes",
            "bytes",
            "64MiB",
            "Bytes of one topic that are retained, with headers; the oldest messages go,"
                + " acknowledged or not.",
            "A node that was away for a short time gets a gap.",
            "Memory on every node, and large snapshots.",
            ConfigValues.size(1 << 10, 1L << 40)),
        new KeyDefinition(
            "quorate.topics.retain-age",
            "duration",
            "1d",
            "Log time for which messages are retained; older ones go, acknowledged or not.",
            "A node that was away for a short time gets a gap.",
            "Memory on every node, and large snapshots.",
            ConfigValues.duration(Duration.ofSeconds(1), Duration.ofDays(3_650))),
        new KeyDefinition(
            "quorate.topics.keep-acknowledged",
            "duration",
            "30s",
            "Log time for which messages stay that every subscriber has acknowledged, within the"
                + " limits: so long a repeated idempotency key is recognised.",
            "A publish that is repeated late is there twice.",
            "Memory on every node, and large snapshots.",
            ConfigValues.duration(Duration.ZERO, Duration.ofDays(3_650))),
        new KeyDefinition(
            "quorate.topics.subscriber-expiry",
            "duration",
            "7d",
            "Log time after which a durable subscriber that neither reads nor acknowledges holds no"
                + " message back. When it comes back, it goes on at its position, with a gap if"
                + " messages are gone. The leader's value counts; less than four times"
                + " quorate.topics.cursor-interval counts as that.",
            "A subscriber that is away for a short time gets a gap.",
            "Messages are retained, within the limits, for subscribers that never come back.",
            ConfigValues.duration(Duration.ofSeconds(1), Duration.ofDays(3_650))),
        new KeyDefinition(
            "quorate.topics.max-topics",
            "number",
            "1024",
            "How many topics there may be; publishing to a further one is refused. Topics are never"
                + " removed.",
            "Publishing to new topics is refused.",
            "Somebody who makes up names fills the memory.",
            ConfigValues.integer(1, 1 << 20)));
  }
}
