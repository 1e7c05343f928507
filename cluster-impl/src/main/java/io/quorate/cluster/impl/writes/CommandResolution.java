/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.writes;

import io.quorate.cluster.ClusterException;
import io.quorate.cluster.ClusterException.Code;
import io.quorate.cluster.impl.format.Outcome;
import io.quorate.cluster.impl.state.RefusalCode;
import io.quorate.cluster.impl.telemetry.NodeCounters;
import java.util.List;

/**
 * Decides what becomes of a command when an attempt has a result: it ends, or waits for another
 * attempt. Runs under the client's lock; callers' stages are completed later, by what is added to
 * {@code ended}.
 */
final class CommandResolution {
  private final WriteWindow window;
  private final ClientSession session;
  private final NodeCounters counters;

  CommandResolution(WriteWindow window, ClientSession session, NodeCounters counters) {
    this.window = window;
    this.session = session;
    this.counters = counters;
  }

  /** The leader's answers to a call, in the order of its attempts. */
  void answered(List<SendAttempt> sent, WriteReply.Answer[] answers, List<Runnable> ended) {
    for (int i = 0; i < answers.length; i++) {
      SendAttempt attempt = sent.get(i);
      switch (answers[i]) {
        case WriteReply.Done done -> {
          if (attempt.isCurrent()) {
            applied(attempt.command, done.applied(), ended);
          }
        }
        case WriteReply.Failed no ->
            attemptFailed(attempt, no.code(), no.message(), !no.maybe(), ended);
      }
    }
  }

  /** Outcomes from this node's own state machine. */
  void applied(long index, long firstSequence, Outcome[] outcomes, List<Runnable> ended) {
    for (int i = 0; i < outcomes.length; i++) {
      PendingCommand command = window.get(firstSequence + i);
      if (command != null) {
        applied(command, new Applied(index, outcomes[i]), ended);
      }
    }
  }

  private void applied(PendingCommand command, Applied applied, List<Runnable> ended) {
    if (applied.outcome() instanceof Outcome.Refused refused) {
      refused(command, refused, ended);
      return;
    }
    window.end(command);
    counters.writeLatency(System.nanoTime() - command.beganNanos);
    ended.add(() -> command.future.complete(applied));
  }

  /** The log refused it: its session had expired, or its operation is not enabled. */
  private void refused(PendingCommand command, Outcome.Refused refused, List<Runnable> ended) {
    boolean expired = refused.code() == RefusalCode.SESSION_EXPIRED.number();
    // Only this attempt was made, and it was not applied.
    boolean never = command.attempts <= 1;
    if (expired) {
      session.expired(command.session);
      if (never && renumber(command)) {
        return;
      }
    }
    if (never) {
      command.attempts = 0;
    }
    fail(command, code(refused), refused.detail(), ended);
  }

  /** Begins it again, as a new command, in the session to come. */
  private boolean renumber(PendingCommand command) {
    window.remove(command);
    command.attempts = 0;
    return window.add(command);
  }

  private static Code code(Outcome.Refused refused) {
    if (refused.code() == RefusalCode.SESSION_EXPIRED.number()) {
      return Code.SESSION_EXPIRED;
    }
    return refused.code() == RefusalCode.NOT_ENABLED.number()
        ? Code.VERSION_MISMATCH
        : Code.LEADER_LOST;
  }

  /**
   * An attempt failed; the command waits for another, until its deadline, unless that is hopeless.
   *
   * @param takeBack whether it is certain that the attempt reached no log
   */
  void attemptFailed(
      SendAttempt attempt, Code code, String message, boolean takeBack, List<Runnable> ended) {
    PendingCommand command = attempt.command;
    if (!attempt.isCurrent() || command.queued || command.routeEpoch != attempt.routeEpoch) {
      return;
    }
    if (takeBack) {
      command.attempts--;
    }
    command.lastRefusal = code;
    command.lastMessage = message;
    if (isPermanent(code) && command.attempts == 0) {
      fail(command, code, message, ended);
    } else {
      window.enqueue(command);
    }
  }

  private static boolean isPermanent(Code code) {
    return code == Code.UNKNOWN_OPERATION
        || code == Code.VERSION_MISMATCH
        || code == Code.STORAGE_FULL;
  }

  /** Ends the commands whose deadline has passed, and those cancelled before they were sent. */
  void expire(long nowNanos, List<Runnable> ended) {
    for (PendingCommand command : window.all()) {
      if (command.deadlineNanos - nowNanos <= 0) {
        timedOut(command, ended);
      } else if (command.future.isCancelled() && command.queued) {
        window.end(command);
      }
    }
    window.dropDone();
  }

  /** Ends all commands, because the node closes. */
  void failAll(List<Runnable> ended) {
    window.all().forEach(command -> fail(command, Code.CLOSED, "the node is closing", ended));
    window.dropDone();
  }

  private void timedOut(PendingCommand command, List<Runnable> ended) {
    if (command.attempts > 0) {
      fail(command, Code.TIMEOUT, "no answer before the deadline", ended);
    } else {
      fail(command, command.lastRefusal, command.lastMessage + " before the deadline", ended);
    }
  }

  private void fail(PendingCommand command, Code code, String message, List<Runnable> ended) {
    window.end(command);
    ClusterException failure = command.failure(code, message);
    ended.add(() -> command.future.completeExceptionally(failure));
  }
}
