/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.internal.config;

import java.time.Duration;
import java.util.List;

/** The keys {@code quorate.autopilot.*}. */
final class AutopilotKeys {
  private AutopilotKeys() {}

  static List<KeyDefinition> definitions() {
    return List.of(
        new KeyDefinition(
            "quorate.autopilot.stabilization",
            "duration",
            "2s",
            "How long a listener must be seen and caught up before the leader lets it vote.",
            "A node that comes and goes counts for the majority.",
            "A new cluster takes long to tolerate a failure.",
            ConfigValues.duration(Duration.ZERO, Duration.ofDays(1))),
        new KeyDefinition(
            "quorate.autopilot.max-voters",
            "number",
            "5",
            "With so many voters, further nodes stay listeners.",
            "Fewer failures are tolerated.",
            "Every write waits for more nodes.",
            ConfigValues.integer(1, 15)),
        new KeyDefinition(
            "quorate.autopilot.min-voters",
            "number",
            "3",
            "A voter that is out of sight is not removed where fewer voters would be left.",
            "A cluster may shrink until one node decides alone.",
            "Failed voters stay and count for the majority.",
            ConfigValues.integer(1, 15)),
        new KeyDefinition(
            "quorate.autopilot.dead-after",
            "duration",
            "24h",
            "How long a configured node may be out of sight before the leader removes it; 0s for"
                + " ever.",
            "A node that is away for maintenance has to be brought in again.",
            "Failed voters count for the majority for long.",
            ConfigValues.duration(Duration.ZERO, Duration.ofDays(365))),
        new KeyDefinition(
            "quorate.autopilot.max-lag",
            "number",
            "1000",
            "Committed entries that a listener may lack and count as caught up.",
            "Under load a listener never gets to vote.",
            "A voter that lags slows writes when another fails.",
            ConfigValues.integer(0, 100_000_000)));
  }
}
