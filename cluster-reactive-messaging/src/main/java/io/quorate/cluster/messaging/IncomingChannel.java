/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.messaging;

import io.quorate.cluster.TopicMessage;
import io.quorate.cluster.spi.TopicInvoker;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * The messages of one subscription as a stream. The thread that delivers a topic's message waits
 * until a consumer asks for it and until it is acknowledged: a slow application holds its own
 * topic, as a slow handler does. Without a consumer the subscription is paused. Safe for use from
 * any thread.
 */
@SuppressWarnings("UndefinedEquals") // outcomes are kept by identity
final class IncomingChannel implements TopicInvoker, Publisher<Message<?>> {
  private final String name;

  /** Fair, so that a busy topic does not starve the others of a pattern. */
  private final ReentrantLock lock = new ReentrantLock(true);

  private final Condition changed = lock.newCondition();
  private final Queue<ChannelConsumer> consumers = new ArrayDeque<>();
  private volatile Optional<String> pauseReason;

  IncomingChannel(String name) {
    this.name = name;
    this.pauseReason = Optional.of("nothing consumes channel " + name);
  }

  @Override
  public Optional<String> pauseReason() {
    return pauseReason;
  }

  /** Several subscribers take turns. */
  @Override
  public void subscribe(Subscriber<? super Message<?>> subscriber) {
    ChannelConsumer consumer = new ChannelConsumer(Objects.requireNonNull(subscriber));
    change(
        () -> {
          consumers.add(consumer);
          pauseReason = Optional.empty();
        });
    consumer.signal(() -> subscriber.onSubscribe(consumer));
  }

  /** Returns when the application has acknowledged the message; throws when it has refused to. */
  @Override
  public void invoke(@Nullable Object payload, TopicMessage message) throws Exception {
    CompletableFuture<Void> outcome = new CompletableFuture<>();
    ChannelConsumer consumer = awaitDemand(outcome);
    try {
      consumer.signal(
          () -> consumer.subscriber.onNext(new ReceivedMessage(payload, message, outcome)));
      outcome.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception refused
          ? refused
          : new CompletionException(e.getCause());
    } finally {
      change(() -> consumer.unacknowledged.remove(outcome));
    }
  }

  private ChannelConsumer awaitDemand(CompletableFuture<Void> outcome) throws InterruptedException {
    lock.lock();
    try {
      while (!consumers.isEmpty()) {
        for (int i = 0; i < consumers.size(); i++) {
          ChannelConsumer next = consumers.remove();
          consumers.add(next);
          if (next.demand > 0 && !next.signalling) {
            next.demand--;
            next.signalling = true;
            next.unacknowledged.add(outcome);
            changed.signal();
            return next;
          }
        }
        changed.await();
      }
      changed.signal();
      throw new IllegalStateException(ended());
    } finally {
      lock.unlock();
    }
  }

  /** Wakes one delivery, which wakes the next if it can go on itself. */
  private void change(Runnable change) {
    lock.lock();
    try {
      change.run();
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  private String ended() {
    return "the stream that consumed channel " + name + " has failed or was cancelled";
  }

  /** One subscriber of the stream; its fields are guarded by the lock. */
  private final class ChannelConsumer implements Subscription {
    private final Subscriber<? super Message<?>> subscriber;
    private final Set<CompletableFuture<Void>> unacknowledged =
        Collections.newSetFromMap(new IdentityHashMap<>());
    private long demand;

    /** Signals must not overlap (Reactive Streams §1.3); the first is onSubscribe. */
    private boolean signalling = true;

    ChannelConsumer(Subscriber<? super Message<?>> subscriber) {
      this.subscriber = subscriber;
    }

    void signal(Runnable signal) {
      try {
        signal.run();
      } catch (RuntimeException | Error e) {
        cancel(); // Reactive Streams §2.13
        throw e;
      } finally {
        change(
            () -> {
              signalling = false;
              failIfCancelled();
            });
      }
    }

    @Override
    public void request(long count) {
      if (count > 0) {
        change(() -> demand += Math.min(count, Long.MAX_VALUE - demand));
      } else {
        cancel();
        subscriber.onError(new IllegalArgumentException(count + " messages were requested"));
      }
    }

    @Override
    public void cancel() {
      change(
          () -> {
            if (consumers.remove(this) && consumers.isEmpty()) {
              pauseReason = Optional.of(ended());
            }
            failIfCancelled();
          });
    }

    /** Not within onNext: a stream may cancel first and then acknowledge its last message. */
    private void failIfCancelled() {
      if (!signalling && !consumers.contains(this)) {
        unacknowledged.forEach(
            each -> each.completeExceptionally(new IllegalStateException(ended())));
      }
    }
  }
}
