/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.topics.delivery;

import io.quorate.cluster.ClusterException.Code;
import io.quorate.cluster.NotCommittedException;
import io.quorate.cluster.impl.threads.Deadlines;
import io.quorate.cluster.impl.topics.TopicTable;
import io.quorate.cluster.impl.topics.delivery.WindowCapacity.Lane;
import io.quorate.cluster.spi.HandledTopic;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Backpressure: queues the publishers of a topic, in order, while its slowest live handler is too
 * far behind. Safe for use from any thread.
 *
 * <p>Two handlers that publish to each other's topics could deadlock. So a handler never waits for
 * its own topic, and waits for another only when unhandled messages would be trimmed.
 */
public final class PublishWindow implements Publishers {
  private final WindowCapacity capacity;
  private final int maxWaiting;
  private final Runnable wanted;
  private final ScheduledExecutorService scheduler;
  private final Executor threads;

  private final Map<Lane, PublishGate> gates = new ConcurrentHashMap<>();
  private final AtomicInteger waiting = new AtomicInteger();
  private volatile boolean closed;

  /**
   * A window.
   *
   * @param enabled whether topics are available in this cluster already
   * @param floors the lowest position of live handlers of a topic, or {@link AckTable#NOBODY}
   * @param wanted asks for fresh floors
   */
  PublishWindow(
      int window,
      int maxWaiting,
      TopicTable table,
      BooleanSupplier enabled,
      ToLongFunction<String> floors,
      Runnable wanted,
      ScheduledExecutorService scheduler,
      Executor threads) {
    this.capacity = new WindowCapacity(window, table, enabled, floors);
    this.maxWaiting = maxWaiting;
    this.wanted = wanted;
    this.scheduler = scheduler;
    this.threads = threads;
  }

  /**
   * Sends when the window of the topic allows it; the function is given what is left of the
   * timeout. Cancelling the answer withdraws what still waits.
   *
   * @param seq the number that an answer gives the message: this node may apply it later
   */
  public <T> CompletableFuture<T> send(
      String topic,
      Duration timeout,
      Function<Duration, CompletableFuture<T>> sending,
      ToLongFunction<T> seq) {
    Optional<String> handled = HandledTopic.current();
    if (handled.isPresent() && handled.get().equals(topic)) {
      return capacity.hasRoomForOwnHandler(topic) ? sending.apply(timeout) : full(topic);
    }
    Lane lane = new Lane(topic, handled.isPresent());
    while (true) {
      PublishGate gate = gates.computeIfAbsent(lane, this::newGate);
      PendingPublish<T> pending =
          new PendingPublish<>(gate, System.nanoTime() + timeout.toNanos(), sending, seq);
      CompletableFuture<T> answer = send(gate, pending, timeout);
      if (answer != null) {
        return answer;
      }
    }
  }

  private PublishGate newGate(Lane lane) {
    return new PublishGate(lane, capacity, waiting, threads, gate -> gates.remove(lane, gate));
  }

  private static <T> CompletableFuture<T> full(String topic) {
    return CompletableFuture.failedFuture(
        NotCommittedException.of(
            Code.WINDOW_FULL,
            "more messages for \""
                + topic
                + "\" would push out some that its handlers have not had; raise"
                + " quorate.topics.retain-count and -bytes"));
  }

  /** Sends through a gate, unless that was removed meanwhile. */
  private <T> @Nullable CompletableFuture<T> send(
      PublishGate gate, PendingPublish<T> pending, Duration timeout) {
    boolean passes;
    synchronized (gate) {
      if (gate.isRemoved()) {
        return null;
      }
      passes = gate.tryPass();
      if (!passes) {
        if (closed) {
          return CompletableFuture.failedFuture(
              NotCommittedException.of(Code.CLOSED, "the node is closing"));
        }
        if (waiting.get() >= maxWaiting) {
          return CompletableFuture.failedFuture(
              NotCommittedException.of(
                  Code.QUEUE_FULL,
                  waiting.get()
                      + " messages wait on this node for their topics' windows; wait for some, or"
                      + " raise quorate.write.queue-commands"));
        }
        gate.enqueue(pending);
      }
    }
    if (gate.hasFloor() || !passes) {
      wanted.run();
    }
    if (passes) {
      pending.send();
    } else {
      Deadlines.expire(pending.answer(), timeout, scheduler, () -> gate.expire(pending));
    }
    return pending.answer();
  }

  /** Sends once topics are available, whatever the windows. */
  public <T> CompletableFuture<T> whenEnabled(
      Duration timeout, Function<Duration, CompletableFuture<T>> sending) {
    return send(WindowCapacity.UNBOUNDED, timeout, sending, answer -> 0);
  }

  /** Topics whose floors are needed. */
  @Override
  public List<String> wanted() {
    Set<String> names = new HashSet<>();
    gates.forEach(
        (lane, gate) -> {
          if (gate.isRecent()) {
            names.add(lane.topic());
          }
        });
    return List.copyOf(names);
  }

  /** Publishers that wait. */
  public int waitingCount() {
    return waiting.get();
  }

  /** Floors may have moved: sends what they now allow. */
  @Override
  public void refresh() {
    gates.values().forEach(PublishGate::refresh);
  }

  /** Fails all waiting publishers. */
  void close() {
    closed = true;
    gates.values().forEach(PublishGate::failAll);
  }
}
