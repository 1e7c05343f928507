/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.topics.delivery;

import io.quorate.cluster.ClusterException.Code;
import io.quorate.cluster.NotCommittedException;
import io.quorate.cluster.impl.topics.Subscriber;
import io.quorate.cluster.impl.topics.Topic;
import io.quorate.cluster.impl.topics.TopicCommand;
import io.quorate.cluster.impl.topics.TopicTable;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/** The durable subscribers that read at this node. Safe for use from any thread. */
final class DurableReaders {
  private static final int PARTS_OF_EXPIRY = 4;

  private final TopicTable table;
  private final TopicCounters counters;
  private final AckTable acks;
  private final Consumer<AckCell> acked;
  private final Duration expiry;
  private final Function<TopicCommand, CompletableFuture<?>> commands;
  private final InstantSource clock;
  private final Executor threads;
  private final Map<String, DurableReader> open = new ConcurrentHashMap<>();
  private volatile CompletableFuture<?> presenceReport = CompletableFuture.completedFuture(null);
  private volatile boolean closed;

  DurableReaders(
      TopicTable table,
      TopicCounters counters,
      AckTable acks,
      Consumer<AckCell> acked,
      Duration expiry,
      Function<TopicCommand, CompletableFuture<?>> commands,
      InstantSource clock,
      Executor threads) {
    this.table = table;
    this.counters = counters;
    this.acks = acks;
    this.acked = acked;
    this.expiry = expiry;
    this.commands = commands;
    this.clock = clock;
    this.threads = threads;
  }

  TopicReader open(String id) {
    if (closed) {
      throw NotCommittedException.of(Code.CLOSED, "the node is closing");
    }
    if (table.subscription(Subscriber.durable(id)).isEmpty()) {
      throw unknown(id);
    }
    DurableReader reader =
        new DurableReader(id, table, counters, acks, acked, threads, gone -> open.remove(id, gone));
    DurableReader earlier = open.put(id, reader);
    if (earlier != null) {
      earlier.close();
    }
    if (closed) {
      reader.close();
    }
    return reader;
  }

  static NotCommittedException unknown(String id) {
    return NotCommittedException.of(
        Code.UNKNOWN_SUBSCRIBER,
        "no durable subscriber has the id \"" + id + "\"; subscribe first");
  }

  void onAppended(Topic topic) {
    if (!open.isEmpty()) {
      open.values().forEach(reader -> reader.onAppended(topic));
    }
  }

  void onSubscriptionsChanged() {
    open.values().forEach(DurableReader::wake);
  }

  void reportAgain() {
    open.values().forEach(DurableReader::reportAgain);
  }

  void reportUnreplicated() {
    open.values().forEach(DurableReader::reportUnreplicated);
  }

  /** Has those noted that read here and have not acknowledged for a good part of their expiry. */
  void reportPresence() {
    if (open.isEmpty() || !presenceReport.isDone()) {
      return;
    }
    long since = clock.millis() - expiry.toMillis() / PARTS_OF_EXPIRY;
    List<String> ids =
        open.values().stream()
            .filter(DurableReader::isOfRegistered)
            .map(DurableReader::subscriberId)
            .filter(id -> table.isUnseenSince(Subscriber.durable(id), since))
            .toList();
    if (!ids.isEmpty()) {
      presenceReport = commands.apply(new TopicCommand.SeeSubscribers(ids));
    }
  }

  void close() {
    closed = true;
    open.values().forEach(DurableReader::close);
  }
}
