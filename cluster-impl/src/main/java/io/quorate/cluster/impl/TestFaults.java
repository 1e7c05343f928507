/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl;

import java.time.Clock;
import java.time.Duration;
import java.util.Set;

/**
 * Planted faults, by which tests prove that their checkers see what they look for. Set by the
 * system property {@code io.quorate.internal.fault}, which is no configuration key; never for use.
 *
 * @param noDedup puts every command into its entry twice, and does not recognise repeats
 * @param engineReads takes the engine's own read index for a barrier
 * @param skipDelivery acknowledges now and then a message that no handler was given
 * @param clock the node's, which {@code clock-ahead} puts an hour ahead
 */
record TestFaults(boolean noDedup, boolean engineReads, boolean skipDelivery, Clock clock) {
  static TestFaults fromSystemProperties() {
    Set<String> named = Set.of(System.getProperty("io.quorate.internal.fault", "").split(",", -1));
    return new TestFaults(
        named.contains("no-dedup"),
        named.contains("engine-reads"),
        named.contains("skip-delivery"),
        named.contains("clock-ahead")
            ? Clock.offset(Clock.systemUTC(), Duration.ofHours(1))
            : Clock.systemUTC());
  }
}
