/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.topics.delivery;

import io.quorate.cluster.ClusterException.Code;
import io.quorate.cluster.NotCommittedException;
import io.quorate.cluster.impl.threads.Deadlines;
import io.quorate.cluster.impl.topics.Topic;
import io.quorate.cluster.impl.topics.TopicLimits;
import io.quorate.cluster.impl.topics.TopicTable;
import io.quorate.cluster.spi.HandledTopic;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Holds publishers of a topic while the slowest live handler is too far behind. Those who wait go
 * in order. A handler never waits for its own topic, and for others only before messages would be
 * trimmed that were not handled: two that publish for each other would wait for ever. Safe for use
 * from any thread.
 */
public final class PublishWindow implements Publishers {
  /** Stands for no topic, as no topic has this name; nobody reads it. */
  private static final String UNBOUNDED = "";

  private static final long RECENT_NANOS = Duration.ofSeconds(1).toNanos();

  private final int window;
  private final int mostWaiting;
  private final TopicTable table;
  private final BooleanSupplier enabled;
  private final ToLongFunction<String> floors;
  private final Runnable wanted;
  private final ScheduledExecutorService scheduler;
  private final Executor threads;

  /** Publishers of a topic: those in handlers of other topics, or all others. */
  private record Lane(String topic, boolean inHandler) {}

  private final Map<Lane, Gate> gates = new ConcurrentHashMap<>();
  private final AtomicInteger waiting = new AtomicInteger();
  private volatile boolean closed;

  /**
   * A window.
   *
   * @param enabled whether topics are available in this cluster already
   * @param floors the lowest position of live handlers of a topic, or {@link AckTable#NOBODY}
   * @param wanted tells that floors are needed afresh soon
   */
  PublishWindow(
      int window,
      int mostWaiting,
      TopicTable table,
      BooleanSupplier enabled,
      ToLongFunction<String> floors,
      Runnable wanted,
      ScheduledExecutorService scheduler,
      Executor threads) {
    this.window = window;
    this.mostWaiting = mostWaiting;
    this.table = table;
    this.enabled = enabled;
    this.floors = floors;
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
      return hasSpace(topic) ? sending.apply(timeout) : full(topic);
    }
    Lane lane = new Lane(topic, handled.isPresent());
    while (true) {
      Gate gate = gates.computeIfAbsent(lane, Gate::new);
      Held<T> held = new Held<>(gate, System.nanoTime() + timeout.toNanos(), sending, seq);
      CompletableFuture<T> answer = send(gate, held, timeout);
      if (answer != null) {
        return answer;
      }
    }
  }

  /** Whether a handler may publish to its own topic: nobody else would make room meanwhile. */
  private boolean hasSpace(String topic) {
    long low = floors.applyAsLong(topic);
    long last = table.topic(topic).map(Topic::lastSeq).orElse(0L);
    return low == AckTable.NOBODY || last - low < retained(topic) / 4 * 3;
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

  /** About how many messages of a topic are kept, whoever has handled them. */
  private long retained(String topic) {
    TopicLimits limits = table.limits();
    long size =
        table
            .topic(topic)
            .map(known -> known.retainedBytes() / Math.max(1, known.retainedMessages()))
            .orElse(0L);
    return Math.min(limits.count(), limits.bytes() / Math.max(1, size));
  }

  /** Sends through a gate, unless that was removed meanwhile. */
  private <T> @Nullable CompletableFuture<T> send(Gate gate, Held<T> held, Duration timeout) {
    boolean goes;
    synchronized (gate) {
      if (gate.removed) {
        return null;
      }
      if (!gate.isRecent()) {
        gate.floor = floors.applyAsLong(gate.topic);
      }
      gate.lastUsed = System.nanoTime();
      goes = gate.waiting.isEmpty() && !gate.draining && gate.hasRoom();
      if (goes) {
        gate.onTheirWay++;
      } else if (closed) {
        return CompletableFuture.failedFuture(
            NotCommittedException.of(Code.CLOSED, "the node is closing"));
      } else if (waiting.get() >= mostWaiting) {
        return CompletableFuture.failedFuture(
            NotCommittedException.of(
                Code.QUEUE_FULL,
                waiting.get()
                    + " messages wait on this node for their topics' windows; wait for some, or"
                    + " raise quorate.write.queue-commands"));
      } else {
        waiting.incrementAndGet();
        gate.waiting.add(held);
      }
    }
    if (gate.floor != AckTable.NOBODY || !goes) {
      wanted.run();
    }
    if (goes) {
      held.go();
    } else {
      Deadlines.expire(held.answer, timeout, scheduler, held::expired);
    }
    return held.answer;
  }

  /** Sends once topics are available, whatever the windows. */
  public <T> CompletableFuture<T> whenEnabled(
      Duration timeout, Function<Duration, CompletableFuture<T>> sending) {
    return send(UNBOUNDED, timeout, sending, answer -> 0);
  }

  /** Topics whose floors are needed. */
  @Override
  public List<String> wanted() {
    Set<String> names = new HashSet<>();
    for (Gate gate : gates.values()) {
      synchronized (gate) {
        if (gate.isRecent()) {
          names.add(gate.topic);
        }
      }
    }
    return List.copyOf(names);
  }

  /** Publishers that wait. */
  public int held() {
    return waiting.get();
  }

  /** Floors may have moved: lets go whom they allow. */
  @Override
  public void refresh() {
    for (Gate gate : gates.values()) {
      if (!gate.removeIfIdle()) {
        gate.floor = floors.applyAsLong(gate.topic);
        gate.letGo();
      }
    }
  }

  /** Ends all who wait. */
  void close() {
    closed = true;
    gates.values().forEach(Gate::failAll);
  }

  private final class Gate {
    private final Lane lane;
    private final String topic;
    private final ArrayDeque<Held<?>> waiting = new ArrayDeque<>();
    private int onTheirWay;
    private long lastAnswered;
    private long lastUsed;
    private boolean draining;
    private boolean removed;
    private volatile long floor;

    Gate(Lane lane) {
      this.lane = lane;
      this.topic = lane.topic();
      this.lastUsed = System.nanoTime();
      this.floor = floors.applyAsLong(topic);
    }

    /** Whether its floor is kept fresh. */
    boolean isRecent() {
      return !waiting.isEmpty() || System.nanoTime() - lastUsed < RECENT_NANOS;
    }

    synchronized boolean removeIfIdle() {
      if (!isRecent() && onTheirWay == 0) {
        remove();
      }
      return removed;
    }

    private void remove() {
      removed = true;
      gates.remove(lane, this);
    }

    boolean hasRoom() {
      if (!enabled.getAsBoolean()) {
        return false;
      }
      long low = floor;
      return low == AckTable.NOBODY
          || topic.equals(UNBOUNDED)
          || Math.max(table.topic(topic).map(Topic::lastSeq).orElse(0L), lastAnswered)
                  + onTheirWay
                  - low
              < room();
    }

    /** Of handlers before what is not handled would be pushed out. */
    private long room() {
      return lane.inHandler() ? Math.max(1, retained(topic) / 2) : window;
    }

    void letGo() {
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
      for (Held<?> next = next(); next != null; next = next()) {
        next.go();
      }
    }

    private synchronized @Nullable Held<?> next() {
      while (!waiting.isEmpty() && hasRoom()) {
        Held<?> next = waiting.remove();
        PublishWindow.this.waiting.decrementAndGet();
        if (!next.answer.isDone()) {
          onTheirWay++;
          return next;
        }
      }
      draining = false;
      return null;
    }

    void failAll() {
      List<Held<?>> left;
      synchronized (this) {
        left = new ArrayList<>(waiting);
      }
      left.forEach(held -> held.fail(Code.CLOSED, "the node is closing"));
    }

    void returned(long seq) {
      synchronized (this) {
        onTheirWay--;
        lastAnswered = Math.max(lastAnswered, seq);
        if (waiting.isEmpty()) {
          if (seq == 0 && onTheirWay == 0) {
            remove(); // Names that are refused must not fill the memory.
          }
          return;
        }
      }
      letGo();
    }

    void withdraw(Held<?> held) {
      synchronized (this) {
        if (waiting.remove(held)) {
          PublishWindow.this.waiting.decrementAndGet();
        }
      }
    }
  }

  private final class Held<T> {
    private final Gate gate;
    private final long deadline;
    private final Function<Duration, CompletableFuture<T>> sending;
    private final ToLongFunction<T> seq;
    private final Answer<T> answer;

    Held(
        Gate gate,
        long deadline,
        Function<Duration, CompletableFuture<T>> sending,
        ToLongFunction<T> seq) {
      this.gate = gate;
      this.deadline = deadline;
      this.sending = sending;
      this.seq = seq;
      this.answer = new Answer<>(() -> gate.withdraw(this));
    }

    void go() {
      Duration left = Duration.ofNanos(Math.max(deadline - System.nanoTime(), 1_000_000));
      CompletableFuture<T> sent;
      try {
        sent = sending.apply(left);
      } catch (RuntimeException e) {
        sent = CompletableFuture.failedFuture(e);
      }
      answer.sent(sent);
      sent.whenComplete(
          (value, failure) -> {
            gate.returned(failure == null ? seq.applyAsLong(value) : 0);
            if (failure == null) {
              answer.complete(value);
            } else {
              answer.completeExceptionally(failure);
            }
          });
    }

    void expired() {
      fail(
          enabled.getAsBoolean() ? Code.WINDOW_FULL : Code.NO_LEADER,
          enabled.getAsBoolean()
              ? "a handler of topic \""
                  + gate.topic
                  + "\" was "
                  + gate.room()
                  + " messages behind until the deadline (quorate.topics.window = "
                  + window
                  + "); the message was not published"
              : "topics were not available before the deadline: no leader is known, or some"
                  + " configured node is of a version without topics or is not seen");
    }

    void fail(Code code, String message) {
      boolean waits;
      synchronized (gate) {
        waits = gate.waiting.remove(this);
      }
      if (waits) {
        waiting.decrementAndGet();
        NotCommittedException failure = NotCommittedException.of(code, message);
        try {
          threads.execute(() -> answer.completeExceptionally(failure));
        } catch (RejectedExecutionException e) {
          answer.completeExceptionally(failure);
        }
      }
    }
  }

  /** Cancelling it withdraws what waits, or what was sent if that is still possible. */
  private static final class Answer<T> extends CompletableFuture<T> {
    private final Runnable withdraw;
    private volatile CompletableFuture<T> sent = new CompletableFuture<>();

    Answer(Runnable withdraw) {
      this.withdraw = withdraw;
    }

    void sent(CompletableFuture<T> value) {
      sent = value;
      if (isCancelled()) {
        value.cancel(false);
      }
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
      boolean cancelled = super.cancel(mayInterruptIfRunning);
      withdraw.run();
      sent.cancel(mayInterruptIfRunning);
      return cancelled;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
      return new CompletableFuture<>();
    }
  }
}
