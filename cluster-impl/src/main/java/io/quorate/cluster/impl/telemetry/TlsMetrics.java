/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.telemetry;

import io.quorate.cluster.spi.Metric;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The figures of nodes that use TLS. */
final class TlsMetrics {
  private TlsMetrics() {}

  static void addTo(List<Metric> metrics, MetricsSource source) {
    source.tls().ifPresent(now -> add(metrics, source, now));
  }

  private static void add(List<Metric> metrics, MetricsSource source, TlsStats now) {
    metrics.add(
        new Metric(
            "quorate_tls_certificate_expiry_seconds",
            Metric.Type.GAUGE,
            "Time until this node's certificate, or its authority's, expires; negative when it"
                + " has.",
            "seconds",
            Map.of(),
            () -> source.tls().map(TlsStats::expirySeconds).orElse(Double.NaN)));
    metrics.add(
        new Metric(
            "quorate_tls_reloads_total",
            Metric.Type.COUNTER,
            "Times that replaced certificates were read and put to use.",
            "",
            Map.of(),
            () -> source.tls().map(TlsStats::reloads).orElse(0L)));
    for (String port : new TreeMap<>(now.refusals()).keySet()) {
      metrics.add(
          new Metric(
              "quorate_tls_refused_total",
              Metric.Type.COUNTER,
              "Connections and calls refused for their certificates, or for having none, by port.",
              "",
              Map.of("port", port),
              () -> source.tls().map(TlsStats::refusals).map(all -> all.get(port)).orElse(0L)));
    }
  }
}
