/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.reconfiguration;

import io.quorate.cluster.ClusterException;
import io.quorate.cluster.ClusterException.Code;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Asks the leader, from any node, to let another one lead. What passes is waited for: an election,
 * a call that is lost with its connection as certificates are replaced, or that the engine (3.3.0)
 * ends an attempt when the time of the one before is up.
 */
final class LeadershipTransferClient {
  private static final Duration PATIENCE = Duration.ofSeconds(3);
  private static final Set<Code> PASSING =
      Set.of(Code.NO_LEADER, Code.NOT_LEADER, Code.UNREACHABLE, Code.TIMEOUT);

  private final Supplier<Optional<String>> leader;
  private final Function<String, CompletableFuture<String>> ask;
  private final RetryDelay pause;

  /**
   * Transfers by asking.
   *
   * @param leader who leads, as far as this node knows
   * @param ask asks the leader once; for a target, or for whoever has most of the log when empty;
   *     answers who leads then
   */
  LeadershipTransferClient(
      Supplier<Optional<String>> leader,
      Function<String, CompletableFuture<String>> ask,
      RetryDelay pause) {
    this.leader = leader;
    this.ask = ask;
    this.pause = pause;
  }

  /** Answers who leads then. */
  CompletableFuture<String> to(String target) {
    return to(target, System.nanoTime() + PATIENCE.toNanos());
  }

  private CompletableFuture<String> to(String target, long deadlineNanos) {
    Optional<String> asked = leader.get();
    return ask.apply(target)
        .handle(
            (answer, failure) ->
                failure == null
                    ? CompletableFuture.completedFuture(answer)
                    : followUp(target, asked, deadlineNanos, ChangeFailures.cause(failure)))
        .thenCompose(answer -> answer);
  }

  /** It may have come about, though nobody has said so. */
  private CompletableFuture<String> followUp(
      String target, Optional<String> asked, long deadlineNanos, Throwable failure) {
    Optional<String> now = leader.get();
    if (now.isPresent()
        && (target.isEmpty()
            ? asked.isPresent() && !now.equals(asked)
            : now.get().equals(target))) {
      return CompletableFuture.completedFuture(now.get());
    }
    return failure instanceof ClusterException known
            && PASSING.contains(known.code())
            && deadlineNanos - System.nanoTime() > 0
        ? pause.then(() -> to(target, deadlineNanos))
        : CompletableFuture.failedFuture(failure);
  }
}
