/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.consensus;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Decides when the leader reconnects to a follower that membership sees but whose replies are
 * overdue. Heartbeats and entries use separate connections, so both are watched. Used by one
 * thread.
 */
final class FollowerWatch {
  /** As long as the engine itself waits for an answer. */
  static final Duration REPLY_TIMEOUT = Duration.ofSeconds(3);

  /** Of a follower that takes a part of a snapshot in, and writes it to its disk. */
  static final Duration SNAPSHOT_REPLY_TIMEOUT = Duration.ofSeconds(10);

  /** The engine closes two connections one after the other, three seconds each. */
  static final Duration MIN_BACKOFF = Duration.ofSeconds(10);

  /**
   * What is slow or broken is not made better by new connections. A follower that has answered in
   * time for as long has a connection at once the next time.
   */
  static final Duration MAX_BACKOFF = Duration.ofMinutes(1);

  private final long heartbeat;
  private final LongSupplier now;
  private final long createdAt;
  private long confirmed = -1;
  private long confirmedAt;
  private long overdueAt;
  private long opened;
  private long backoff;
  private boolean silent;

  /**
   * @param heartbeat the time between two heartbeats to a follower that nothing else is sent to
   * @param now a clock of nanoseconds
   */
  FollowerWatch(Duration heartbeat, LongSupplier now) {
    this.heartbeat = heartbeat.toNanos();
    this.now = now;
    this.createdAt = now.getAsLong();
    this.confirmedAt = createdAt;
    this.overdueAt = createdAt;
  }

  /**
   * Looks, and says whether to open the connections anew now.
   *
   * @param sinceAnswer the time since the last answer of any kind
   * @param match the last entry that the follower has confirmed
   * @param last the last entry there is
   * @param installing whether it is being sent a snapshot
   * @param seen whether it is known to be there
   */
  boolean shouldReconnect(
      Duration sinceAnswer, long match, long last, boolean installing, boolean seen) {
    long time = now.getAsLong();
    silent = isOverdue(time, sinceAnswer, match, last, installing);
    if (!silent) {
      if (time - overdueAt > MAX_BACKOFF.toNanos()) {
        backoff = 0;
      }
      return false;
    }
    overdueAt = time;
    if (!seen || (backoff > 0 && time - opened <= backoff)) {
      return false;
    }
    opened = time;
    backoff = Math.clamp(2 * backoff, MIN_BACKOFF.toNanos(), MAX_BACKOFF.toNanos());
    return true;
  }

  /** Whether the follower's answers were overdue at the last look. */
  boolean isSilent() {
    return silent;
  }

  private boolean isOverdue(
      long time, Duration sinceAnswer, long match, long last, boolean installing) {
    if (match != confirmed || match >= last || installing) {
      confirmed = match;
      confirmedAt = time;
    }
    // The engine begins with a time from before there was a connection.
    long silence = Math.min(sinceAnswer.toNanos(), time - createdAt);
    return installing
        ? silence > SNAPSHOT_REPLY_TIMEOUT.toNanos()
        : silence > heartbeat + REPLY_TIMEOUT.toNanos()
            || time - confirmedAt > REPLY_TIMEOUT.toNanos();
  }
}
