/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.topics.delivery;

import io.quorate.cluster.impl.threads.Deadlines;
import io.quorate.cluster.impl.topics.CursorMove;
import io.quorate.cluster.impl.topics.Subscriber;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the leader what this node has acknowledged and asks for the floors that its publishers
 * need: one call for all of it, some milliseconds after something changed, and one at a time.
 * Silent while nothing changes and nobody publishes. Safe for use from any thread.
 */
final class AckExchange {
  private static final Logger LOG = LoggerFactory.getLogger(AckExchange.class);
  private static final Duration PAUSE = Duration.ofMillis(20);

  /** The links wait much longer for an answer that is lost; the next call tells the same. */
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration FLUSH_TIMEOUT = Duration.ofMillis(500);
  private static final Duration RETRY = Duration.ofMillis(100);
  private static final long FRESH_NANOS = Duration.ofSeconds(1).toNanos();

  /** Called for each acknowledgement that advances a position. */
  interface AckListener {
    void onAck(String topic, Subscriber subscriber, long messages);
  }

  private record Floors(Map<String, Long> positions, long nanos) {
    static final Floors NONE = new Floors(Map.of(), 0);
  }

  private final AckTable acks;
  private final LeaderLink link;
  private final CursorReplicator cursors;
  private final ScheduledExecutorService scheduler;
  private final Queue<AckCell> changed = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();

  /** Of the topics that were asked for last, which are all that are published to. */
  private volatile Floors floors = Floors.NONE;

  private volatile AckListener listener = (topic, subscriber, messages) -> {};
  private volatile Publishers publishers = Publishers.NONE;

  AckExchange(
      AckTable acks,
      LeaderLink link,
      CursorReplicator cursors,
      ScheduledExecutorService scheduler) {
    this.acks = acks;
    this.link = link;
    this.cursors = cursors;
    this.scheduler = scheduler;
  }

  /** Sets whose floors are asked for. */
  void publishers(Publishers value) {
    publishers = value;
  }

  /** Sets who counts. */
  void listener(AckListener value) {
    listener = value;
  }

  /** A cell has a position to report. */
  void changed(AckCell cell) {
    changed.add(cell);
    scheduleSoon();
  }

  /** Schedules an exchange, unless one is scheduled or running. */
  void scheduleSoon() {
    schedule(PAUSE);
  }

  private void schedule(Duration pause) {
    if (scheduled.compareAndSet(false, true)) {
      try {
        scheduler.schedule(this::exchange, pause.toMillis(), TimeUnit.MILLISECONDS);
      } catch (RejectedExecutionException e) {
        LOG.debug("Closing", e);
      }
    }
  }

  /** As far as is known, the lowest position of the live nodes that read a topic. */
  long floor(String topic) {
    long own = acks.floor(topic);
    Floors last = floors;
    Long fromLeader = last.positions().get(topic);
    return link.leader() != LeaderLink.Leader.ELSEWHERE
            || own == AckTable.NOBODY
            || fromLeader == null
            || System.nanoTime() - last.nanos() > FRESH_NANOS
        ? own
        : Math.max(own, fromLeader);
  }

  private void exchange() {
    scheduled.set(false);
    List<AckCell> cells = new ArrayList<>();
    try {
      AckMessage message = message(cells, false);
      if (message.acks().isEmpty() && message.wanted().isEmpty()) {
        return;
      }
      switch (link.leader()) {
        case HERE -> {
          publishers.refresh();
          scheduleIfNeeded(message);
        }
        case ELSEWHERE -> {
          scheduled.set(true);
          CompletableFuture<byte[]> call = link.sendAcks(message.encode());
          Deadlines.expire(
              call,
              CALL_TIMEOUT,
              scheduler,
              () ->
                  call.completeExceptionally(new TimeoutException("no answer in " + CALL_TIMEOUT)));
          call.whenComplete((answer, failure) -> onReply(cells, message, answer, failure));
        }
        case NOWHERE -> {
          cells.forEach(AckCell::reportAgain);
          publishers.refresh();
          schedule(RETRY);
        }
      }
    } catch (RuntimeException e) {
      LOG.warn("Telling acknowledgements failed, trying again", e);
      scheduled.set(false);
      cells.forEach(AckCell::reportAgain);
      schedule(RETRY);
    }
  }

  /** Collects the changed positions, which take effect on this node at once. */
  private AckMessage message(List<AckCell> cells, boolean flush) {
    List<CursorMove> moves = new ArrayList<>();
    for (AckCell cell = changed.poll(); cell != null; cell = changed.poll()) {
      cells.add(cell);
      CursorMove move = cell.take();
      moves.add(move);
      record(move);
    }
    return new AckMessage(moves, publishers.wanted(), flush);
  }

  private void record(CursorMove move) {
    long messages = acks.record(move);
    if (messages > 0) {
      listener.onAck(move.topic(), move.subscriber(), messages);
    }
  }

  private void onReply(
      List<AckCell> cells,
      AckMessage message,
      byte @Nullable [] answer,
      @Nullable Throwable failure) {
    scheduled.set(false);
    if (failure != null || answer == null) {
      LOG.debug("The leader did not hear of {}", message, failure);
      cells.forEach(AckCell::reportAgain);
      schedule(RETRY);
      publishers.refresh();
      return;
    }
    try {
      floors = new Floors(AckMessage.decodeFloors(answer), System.nanoTime());
    } catch (IOException e) {
      LOG.warn("The leader's floors cannot be read", e);
    }
    publishers.refresh();
    scheduleIfNeeded(message);
  }

  private void scheduleIfNeeded(AckMessage message) {
    if (!message.wanted().isEmpty() || !changed.isEmpty()) {
      schedule(PAUSE);
    }
  }

  /** On the leader: records another node's acknowledgements and returns the floors it asks for. */
  CompletableFuture<byte[]> onMessage(byte[] body) {
    AckMessage message;
    try {
      message = AckMessage.decode(body);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
    message.acks().forEach(this::record);
    if (!message.acks().isEmpty()) {
      publishers.refresh();
    }
    Map<String, Long> asked = new LinkedHashMap<>();
    message.wanted().forEach(topic -> asked.put(topic, acks.floor(topic)));
    byte[] answer = AckMessage.encodeFloors(asked);
    return message.flush()
        ? cursors.flush().<byte[]>thenApply(done -> answer)
        : CompletableFuture.completedFuture(answer);
  }

  /** Reports at once and waits briefly, so that positions are in the log before the node stops. */
  void awaitFlush(String nodeId) {
    try {
      flush().get(FLUSH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("{}: the last acknowledgements were not told", nodeId, e);
    }
  }

  private CompletableFuture<?> flush() {
    AckMessage message = message(new ArrayList<>(), true);
    return switch (link.leader()) {
      case HERE -> cursors.flush();
      case ELSEWHERE -> link.sendAcks(message.encode());
      case NOWHERE -> CompletableFuture.completedFuture(null);
    };
  }

  /** Another leads, or in another term: it knows nothing but what is replicated. */
  void leaderChanged() {
    floors = Floors.NONE;
    scheduleSoon();
  }
}
