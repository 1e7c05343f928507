/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.leadership;

import io.quorate.cluster.impl.consensus.Consensus;
import io.quorate.cluster.impl.threads.DelayedTask;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;

/**
 * On the leader: sends followers the commit index soon after the last entry of a burst. Within a
 * burst each entry carries it anyway.
 */
public final class CommitAnnouncer {

  /** Long enough that a caller who writes again at once makes it unnecessary. */
  private static final Duration PAUSE = Duration.ofMillis(10);

  private final Consensus consensus;
  private final DelayedTask delayed;
  private volatile boolean idle;

  public CommitAnnouncer(Consensus consensus, ScheduledExecutorService scheduler) {
    this.consensus = consensus;
    this.delayed = new DelayedTask(scheduler, PAUSE, this::announceIfIdle, () -> {});
  }

  /** The batcher has nothing on its way any more, or has again. */
  public void onIdleChanged(boolean now) {
    idle = now;
    if (now) {
      delayed.schedule();
    }
  }

  /**
   * Handlers of all nodes wait for what is being applied here: followers are told before the next
   * entry can leave, which they force to disk before they look at what it says is committed. Cheap;
   * on a follower it does nothing.
   */
  public void announce() {
    consensus.announceCommit();
  }

  /** Somebody waits for what is committed. */
  public void announceIfIdle() {
    if (idle) {
      consensus.announceCommit();
    }
  }
}
