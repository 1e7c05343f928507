/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.telemetry;

import io.quorate.cluster.spi.Metric;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Defines the figures of discovery. */
final class DiscoveryMetrics {
  private DiscoveryMetrics() {}

  static void addTo(List<Metric> metrics, MetricsSource source) {
    for (DiscoveryStats kind : source.discovery()) {
      add(
          metrics,
          source,
          kind.kind(),
          "refreshes_total",
          Metric.Type.COUNTER,
          "Looks for members that have ended, by kind.",
          DiscoveryStats::polls);
      add(
          metrics,
          source,
          kind.kind(),
          "failures_total",
          Metric.Type.COUNTER,
          "Looks for members that have failed, by kind.",
          DiscoveryStats::failures);
      add(
          metrics,
          source,
          kind.kind(),
          "addresses",
          Metric.Type.GAUGE,
          "Addresses where members may be, by the kind that found them.",
          DiscoveryStats::addresses);
    }
  }

  private static void add(
      List<Metric> metrics,
      MetricsSource source,
      String kind,
      String name,
      Metric.Type type,
      String help,
      ToLongFunction<DiscoveryStats> reading) {
    metrics.add(
        new Metric(
            "quorate_discovery_" + name,
            type,
            help,
            "",
            Map.of("kind", kind),
            () ->
                source.discovery().stream()
                    .filter(figure -> figure.kind().equals(kind))
                    .mapToLong(reading)
                    .sum()));
  }
}
