/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.internal.config;

import java.time.Duration;
import java.util.List;

/** The keys {@code quorate.write.*} and {@code quorate.handlers.*}. */
final class WriteKeys {
  private WriteKeys() {}

  static List<KeyDefinition> definitions() {
    return List.of(
        new KeyDefinition(
            "quorate.write.timeout",
            "duration",
            "10s",
            "How long a call may take that names no timeout of its own.",
            "Calls fail during an election.",
            "Callers wait long for an answer that does not come.",
            ConfigValues.duration(Duration.ofMillis(10), Duration.ofHours(1))),
        new KeyDefinition(
            "quorate.write.max-payload-bytes",
            "bytes",
            "1MiB",
            "The largest payload of one command and the largest reply.",
            "Commands are refused.",
            "One command holds up the others.",
            ConfigValues.size(1 << 10, 2 << 20)),
        new KeyDefinition(
            "quorate.write.max-batch-commands",
            "number",
            "4096",
            "The most commands in one log entry.",
            "Throughput is bound by entries.",
            "One entry takes long to apply.",
            ConfigValues.integer(1, 65_536)),
        new KeyDefinition(
            "quorate.write.max-batch-bytes",
            "bytes",
            "1MiB",
            "The size at which a log entry takes no more commands.",
            "Throughput is bound by entries.",
            "Heartbeats wait behind large entries.",
            ConfigValues.size(4 << 10, 3 << 20)),
        new KeyDefinition(
            "quorate.write.in-flight",
            "number",
            "2",
            "Log entries on their way at once; beside one, a further one leaves only when it is"
                + " full.",
            "",
            "No gain, smaller batches.",
            ConfigValues.integer(1, 64)),
        new KeyDefinition(
            "quorate.write.queue-commands",
            "number",
            "16384",
            "Commands accepted by this node and not yet answered; more are refused.",
            "Bursts are refused.",
            "A slow cluster is noticed late.",
            ConfigValues.integer(16, 1 << 20)),
        new KeyDefinition(
            "quorate.write.queue-bytes",
            "bytes",
            "64MiB",
            "Bytes of such commands; more are refused.",
            "Bursts are refused.",
            "Memory.",
            ConfigValues.size(4 << 20, 4L << 30)),
        new KeyDefinition(
            "quorate.write.session-timeout",
            "duration",
            "1h",
            "Log time after which the outcomes of a silent node are forgotten.",
            "A node cut off for longer gets unknown outcomes.",
            "Replicated state holds outcomes nobody asks for.",
            ConfigValues.duration(Duration.ofMinutes(1), Duration.ofDays(30))),
        new KeyDefinition(
            "quorate.handlers.slow-threshold",
            "duration",
            "100ms",
            "A replicated method that takes longer is warned about.",
            "Noise.",
            "Slow handlers go unnoticed.",
            ConfigValues.duration(Duration.ofMillis(1), Duration.ofHours(1))));
  }
}
