/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.topics.delivery;

import io.quorate.cluster.ClusterException.Code;
import io.quorate.cluster.NotCommittedException;
import io.quorate.cluster.impl.topics.delivery.WindowCapacity.Lane;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The first-in, first-out queue of one {@link Lane} of publishers, and the count of its messages in
 * flight. Safe for use from any thread; {@link PublishWindow} holds its monitor to admit a message
 * in one step.
 */
final class PublishGate {
  private static final long RECENT_NANOS = Duration.ofSeconds(1).toNanos();

  private final Lane lane;
  private final WindowCapacity capacity;
  private final AtomicInteger waitingOnNode;
  private final Executor threads;
  private final Consumer<PublishGate> onRemoved;
  private final ArrayDeque<PendingPublish<?>> waiting = new ArrayDeque<>();
  private int inFlight;
  private long lastAnswered;
  private long lastUsed;
  private boolean draining;
  private boolean removed;
  private volatile long floor;

  PublishGate(
      Lane lane,
      WindowCapacity capacity,
      AtomicInteger waitingOnNode,
      Executor threads,
      Consumer<PublishGate> onRemoved) {
    this.lane = lane;
    this.capacity = capacity;
    this.waitingOnNode = waitingOnNode;
    this.threads = threads;
    this.onRemoved = onRemoved;
    this.lastUsed = System.nanoTime();
    this.floor = capacity.floor(lane.topic());
  }

  /** Whether it was dropped, so that publishers need a new one. */
  synchronized boolean isRemoved() {
    return removed;
  }

  /** Whether any live handler reads the topic. */
  boolean hasFloor() {
    return floor != AckTable.NOBODY;
  }

  /** Counts a message as in flight, if there is room and it overtakes nobody. */
  synchronized boolean tryPass() {
    if (!isRecent()) {
      floor = capacity.floor(lane.topic());
    }
    lastUsed = System.nanoTime();
    boolean passes = waiting.isEmpty() && !draining && hasRoom();
    if (passes) {
      inFlight++;
    }
    return passes;
  }

  synchronized void enqueue(PendingPublish<?> pending) {
    waitingOnNode.incrementAndGet();
    waiting.add(pending);
  }

  /** Reads the floor again and sends what it allows; drops the gate if it is idle. */
  void refresh() {
    if (!removeIfIdle()) {
      floor = capacity.floor(lane.topic());
      startDrain();
    }
  }

  /** Whether its floor is kept fresh. */
  synchronized boolean isRecent() {
    return !waiting.isEmpty() || System.nanoTime() - lastUsed < RECENT_NANOS;
  }

  private synchronized boolean removeIfIdle() {
    if (!isRecent() && inFlight == 0) {
      remove();
    }
    return removed;
  }

  private void remove() {
    removed = true;
    onRemoved.accept(this);
  }

  private boolean hasRoom() {
    return capacity.hasRoom(lane, floor, lastAnswered, inFlight);
  }

  private void startDrain() {
    synchronized (this) {
      if (draining || waiting.isEmpty() || !hasRoom()) {
        return;
      }
      draining = true;
    }
    try {
      threads.execute(this::drain);
    } catch (RejectedExecutionException e) {
      failAll();
    }
  }

  /** One at a time, and nobody overtakes meanwhile: what one caller publishes stays in order. */
  private void drain() {
    for (PendingPublish<?> next = next(); next != null; next = next()) {
      next.send();
    }
  }

  private synchronized @Nullable PendingPublish<?> next() {
    while (!waiting.isEmpty() && hasRoom()) {
      PendingPublish<?> next = waiting.remove();
      waitingOnNode.decrementAndGet();
      if (!next.answer().isDone()) {
        inFlight++;
        return next;
      }
    }
    draining = false;
    return null;
  }

  void failAll() {
    List<PendingPublish<?>> left;
    synchronized (this) {
      left = new ArrayList<>(waiting);
    }
    for (PendingPublish<?> pending : left) {
      if (withdraw(pending)) {
        fail(pending, NotCommittedException.of(Code.CLOSED, "the node is closing"));
      }
    }
  }

  /** A message in flight has its sequence number, or 0 if it got none. */
  void onReply(long seq) {
    synchronized (this) {
      inFlight--;
      lastAnswered = Math.max(lastAnswered, seq);
      if (waiting.isEmpty()) {
        if (seq == 0 && inFlight == 0) {
          remove(); // Names that are refused must not fill the memory.
        }
        return;
      }
    }
    startDrain();
  }

  /** Takes a message out of the queue; returns whether it was still there. */
  synchronized boolean withdraw(PendingPublish<?> pending) {
    boolean queued = waiting.remove(pending);
    if (queued) {
      waitingOnNode.decrementAndGet();
    }
    return queued;
  }

  /** Fails a message that is still queued at its deadline. */
  void expire(PendingPublish<?> pending) {
    if (withdraw(pending)) {
      fail(pending, capacity.timeoutFailure(lane));
    }
  }

  private void fail(PendingPublish<?> pending, NotCommittedException failure) {
    try {
      threads.execute(() -> pending.answer().completeExceptionally(failure));
    } catch (RejectedExecutionException e) {
      pending.answer().completeExceptionally(failure);
    }
  }
}
