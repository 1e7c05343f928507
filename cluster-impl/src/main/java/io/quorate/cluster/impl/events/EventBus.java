/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.events;

import io.quorate.cluster.Subscription;
import io.quorate.cluster.event.ClusterEvent;
import io.quorate.cluster.event.LeaderChanged;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/**
 * Hands events to subscribers: each gets them one at a time, in the order of publication, and a
 * slow one holds up nobody else. Safe for use from any thread.
 */
public final class EventBus {
  private final ExecutorService threads;

  /** The logger of all that happens to the node and the cluster, a line for each change. */
  public static final String LOG_NAME = "io.quorate.cluster.events";

  private final EventLog log;
  private final List<EventSubscriber> subscribers = new CopyOnWriteArrayList<>();
  private LeaderChanged published = new LeaderChanged(Optional.empty(), Optional.empty(), 0);

  /** A bus of this node, which delivers on threads of the executor. */
  public EventBus(String nodeId, ExecutorService threads) {
    this.log = new EventLog(nodeId);
    this.threads = threads;
  }

  /** Hands an event to all who are subscribed now. */
  public void publish(ClusterEvent event) {
    // One publisher at a time keeps one order for all.
    synchronized (subscribers) {
      log.write(event);
      if (event instanceof LeaderChanged change) {
        published = change;
      }
      subscribers.forEach(subscriber -> subscriber.offer(event));
    }
  }

  /**
   * {@link #subscribe}, and after the first events the leader that was published last, if any. What
   * the caller has seen may be ahead of that or behind it, and would repeat or lose a change; it
   * only supplies the term of a leader that was elected again.
   */
  public Subscription subscribeWithLeader(
      Consumer<? super ClusterEvent> consumer, List<ClusterEvent> first, LeaderChanged seen) {
    synchronized (subscribers) {
      List<ClusterEvent> all = new ArrayList<>(first);
      Optional<String> leader = published.leaderId();
      if (leader.isPresent()) {
        long term = Math.max(published.term(), leader.equals(seen.leaderId()) ? seen.term() : 0);
        all.add(new LeaderChanged(Optional.empty(), leader, term));
      }
      return subscribe(consumer, all);
    }
  }

  /** Adds a subscriber, and hands it the first events before any other. */
  public Subscription subscribe(Consumer<? super ClusterEvent> consumer, List<ClusterEvent> first) {
    EventSubscriber subscriber = new EventSubscriber(consumer, threads);
    synchronized (subscribers) {
      first.forEach(subscriber::offer);
      subscribers.add(subscriber);
    }
    return () -> {
      subscribers.remove(subscriber);
      subscriber.close();
    };
  }
}
