/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.internal.config;

import java.time.Duration;
import java.util.List;

/** The keys {@code quorate.raft.*}. */
final class RaftKeys {
  private RaftKeys() {}

  static List<KeyDefinition> definitions(AddressParser<?> addresses) {
    return List.of(
        new KeyDefinition(
            "quorate.raft.address",
            "host:port",
            "127.0.0.1:9520",
            "Where consensus listens. A port alone, as in :9520, means loopback, or every"
                + " interface where quorate.tls.enabled=true.",
            "",
            "",
            addresses::one),
        new KeyDefinition(
            "quorate.raft.advertised-address",
            "host:port",
            "",
            "The Raft address told to others, when it differs from the one bound.",
            "",
            "",
            ConfigValues.optional(addresses::one)),
        new KeyDefinition(
            "quorate.raft.election-timeout-min",
            "duration",
            "500ms",
            "The shortest silence of the leader after which a follower stands for election (Raft"
                + " §5.2).",
            "Leaders are lost under load.",
            "Failover is slow where membership does not notice a crash.",
            ConfigValues.duration(Duration.ofMillis(100), Duration.ofMinutes(1))),
        new KeyDefinition(
            "quorate.raft.election-timeout-max",
            "duration",
            "1s",
            "The longest such silence; followers draw from the range.",
            "Elections split their votes.",
            "Failover is slow.",
            ConfigValues.duration(Duration.ofMillis(150), Duration.ofMinutes(2))),
        new KeyDefinition(
            "quorate.raft.segment-size",
            "bytes",
            "8MiB",
            "The size of one file of the log.",
            "Many small files.",
            "The log is purged in large steps.",
            ConfigValues.size(64 << 10, 1 << 30)),
        new KeyDefinition(
            "quorate.raft.snapshot-entries",
            "number",
            "100000",
            "Entries after which a snapshot is taken and older log is purged.",
            "Time goes into snapshots.",
            "Restarts replay a long log.",
            ConfigValues.integer(100, 100_000_000)),
        new KeyDefinition(
            "quorate.raft.snapshot-bytes",
            "bytes",
            "128MiB",
            "Bytes of log after which a snapshot is taken and older log is purged.",
            "Time goes into snapshots.",
            "The log fills the disk.",
            ConfigValues.size(64 << 10, 1L << 40)),
        new KeyDefinition(
            "quorate.raft.free-space-min",
            "bytes",
            "64MiB",
            "Free space of the data directory below which new writes are refused.",
            "The log may hit a full disk.",
            "Writes are refused though there is room.",
            ConfigValues.size(0, 1L << 40)));
  }
}
