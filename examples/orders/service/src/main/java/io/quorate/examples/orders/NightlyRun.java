/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.examples.orders;

import io.quorate.cluster.Cluster;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Makes each day's report on the leader. Every node keeps checking whether it leads and the report
 * is due: a timer that fired only at midnight would miss a night without a leader.
 */
@ApplicationScoped
public class NightlyRun {
  private static final Logger LOG = Logger.getLogger(NightlyRun.class.getName());

  // Helidon has no ManagedScheduledExecutorService.
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private LocalDate done = LocalDate.MIN;

  @Inject Cluster cluster;
  @Inject Orders orders;
  @Inject Reports reports;

  void start(@Observes @Initialized(ApplicationScoped.class) Object event) {
    timer.scheduleWithFixedDelay(this::runIfDue, 1, 1, TimeUnit.SECONDS);
  }

  @PreDestroy
  void stop() {
    timer.shutdownNow();
  }

  private void runIfDue() {
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    try {
      if (today.isAfter(done) && cluster.leadership().isLeader()) {
        if (reports.all().stream().noneMatch(report -> report.day().equals(today))) {
          LOG.info("Making the report of " + today);
          // An old and a new leader may both get here; the write keeps the first report.
          reports.file(new Report(today, orders.revenue(), cluster.nodeId()));
        } else {
          LOG.info("Found the report of " + today);
        }
        done = today;
      }
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "The report of " + today + " failed, and will be tried again", e);
    }
  }
}
