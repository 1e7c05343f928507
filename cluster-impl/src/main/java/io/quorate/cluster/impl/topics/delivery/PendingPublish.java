/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.topics.delivery;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** One message at a {@link PublishGate}, until its reply. Safe for use from any thread. */
final class PendingPublish<T> {
  private final PublishGate gate;
  private final long deadline;
  private final Function<Duration, CompletableFuture<T>> sending;
  private final ToLongFunction<T> seq;
  private final CancellableResult<T> answer;

  PendingPublish(
      PublishGate gate,
      long deadline,
      Function<Duration, CompletableFuture<T>> sending,
      ToLongFunction<T> seq) {
    this.gate = gate;
    this.deadline = deadline;
    this.sending = sending;
    this.seq = seq;
    this.answer = new CancellableResult<>(() -> gate.withdraw(this));
  }

  /** What the publisher waits for. */
  CompletableFuture<T> answer() {
    return answer;
  }

  /** Sends it with the time that is left; the gate has already counted it as in flight. */
  void send() {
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
          gate.onReply(failure == null ? seq.applyAsLong(value) : 0);
          if (failure == null) {
            answer.complete(value);
          } else {
            answer.completeExceptionally(failure);
          }
        });
  }

  /** Cancelling it withdraws what waits, or what was sent if that is still possible. */
  private static final class CancellableResult<T> extends CompletableFuture<T> {
    private final Runnable withdraw;
    private volatile CompletableFuture<T> sent = new CompletableFuture<>();

    CancellableResult(Runnable withdraw) {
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
