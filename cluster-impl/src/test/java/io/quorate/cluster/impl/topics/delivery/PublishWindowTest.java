/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.topics.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.quorate.cluster.impl.topics.TopicTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PublishWindowTest {
  private static final int WINDOW = 4;

  private final ScheduledThreadPoolExecutor scheduler = new ScheduledThreadPoolExecutor(1);
  private final AtomicLong floor = new AtomicLong();
  private final AtomicLong published = new AtomicLong();
  private final PublishWindow window =
      new PublishWindow(
          WINDOW,
          100,
          new TopicTable(),
          () -> true,
          topic -> floor.get(),
          () -> {},
          scheduler,
          Runnable::run);

  @AfterEach
  void stop() {
    scheduler.shutdownNow();
  }

  private CompletableFuture<Long> publish() {
    return window.send(
        "orders",
        Duration.ofMinutes(1),
        left -> CompletableFuture.completedFuture(published.incrementAndGet()),
        seq -> seq);
  }

  /** The leader has answered them, and this node's table does not have them yet. */
  @Test
  void answeredMessages_count_beforeThisNodeHasAppliedThem() {
    List<CompletableFuture<Long>> answers = new ArrayList<>();
    for (int i = 0; i < 2 * WINDOW; i++) {
      answers.add(publish());
    }
    assertEquals(WINDOW, published.get());
    assertFalse(answers.get(WINDOW).isDone());
    floor.set(1);
    window.refresh();
    assertEquals(WINDOW + 1, published.get());
    floor.set(WINDOW);
    window.refresh();
    assertEquals(2 * WINDOW, published.get());
  }
}
