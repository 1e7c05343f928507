/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl;

import io.quorate.cluster.ClusterException.Code;
import io.quorate.cluster.ConfigKeys;
import io.quorate.cluster.impl.consensus.RaftView;
import io.quorate.cluster.impl.reconfiguration.autopilot.AnnouncedRole;
import io.quorate.cluster.impl.rpc.Route;
import io.quorate.cluster.impl.state.ReplicatedState;
import io.quorate.cluster.spi.LogCode;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What becomes of this node once it was taken out of the configuration: it keeps its state, and a
 * leader can add it again. Confined to the scheduler's thread, but for {@link #isRemoved}.
 */
final class Removal {
  private static final Logger LOG = LoggerFactory.getLogger(Removal.class);

  /** Two seconds: a node may be added again right after it was removed. */
  private static final int MOST_DOUBTS = 10;

  private final NodeParts parts;
  private final Consumer<Runnable> scheduler;
  private final RemovalCheck check;
  private volatile boolean removed;

  /** Its log is open again. */
  private boolean standsBy;

  /** The engine has closed itself. */
  private boolean stopped;

  /**
   * How often the log has said otherwise than the leader: who asks again hears of an addition
   * since.
   */
  private int doubts;

  /** What this node announces in the configuration. */
  private Set<String> roles = Set.of();

  Removal(NodeParts parts, Management management, Consumer<Runnable> scheduler) {
    this.parts = parts;
    this.scheduler = scheduler;
    this.check =
        new RemovalCheck(
            parts.nodeId(),
            parts.consensus()::view,
            management::status,
            parts.scheduler(),
            this::confirmed);
  }

  /** Whether the log has to be put aside when consensus is closed. */
  boolean isRemoved() {
    return removed;
  }

  /** The leader says so, or anybody who can call. */
  void told() {
    if (!removed) {
      doubts = 0;
      check.told();
    }
  }

  /** The engine has closed itself, as other voters say that this node was removed. */
  void engineStopped() {
    stopped = true;
    if (standsBy) {
      open(); // it was added, and removed once more
    } else {
      told();
    }
  }

  /** Whether the engine has stopped, and nobody confirms the reason. */
  boolean isStranded() {
    return stopped && !removed && !check.isUnderWay();
  }

  private void confirmed() {
    if (removed) {
      return;
    }
    // Asked once: it may be added again at any moment.
    boolean configured = parts.consensus().isConfigured();
    if (configured && doubts < MOST_DOUBTS) {
      doubts++;
      check.told();
      return;
    }
    removed = true;
    LOG.warn(
        "{}: {} was removed from the configuration; it comes back by clusterctl join, or when it is"
            + " restarted",
        parts.nodeId(),
        LogCode.REMOVED);
    parts.route(new Route.Nowhere());
    parts.batcher().failQueued(Code.NOT_CONFIGURED, parts.nodeId() + " was removed");
    roles = parts.membership().self().roles();
    parts.membership().update(info -> info.withRoles(role().afterLeaving()));
    if (configured) {
      // It would stand for election.
      parts.halt().halt("this node was removed from the configuration; restart it", null);
    } else if (!parts.halt().isHalted()) {
      open();
    }
  }

  private void open() {
    standsBy = false;
    parts
        .consensus()
        .standBy(ReplicatedState.UNLIMITED)
        .whenComplete((done, failure) -> scheduler.accept(() -> opened(failure)));
  }

  private void opened(@Nullable Throwable failure) {
    if (failure == null) {
      standsBy = true;
      stopped = false;
    } else {
      parts
          .halt()
          .halt(
              "this node was removed from the configuration, and its log cannot be opened again: "
                  + root(failure).getMessage()
                  + "; restart it",
              failure);
    }
  }

  private static Throwable root(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? root(failure.getCause())
        : failure;
  }

  /** What is to be believed of a view: none before the log is open again. */
  RaftView look(RaftView view) {
    if (!removed) {
      return view;
    }
    if (!standsBy) {
      return RaftView.NONE;
    }
    if (view.peer(parts.nodeId()).isPresent()) {
      removed = false;
      standsBy = false;
      LOG.info("{}: is in the configuration again", parts.nodeId());
      parts.membership().update(info -> info.withRoles(roles));
    }
    return view;
  }

  private AnnouncedRole role() {
    return AnnouncedRole.of(parts.config().get(ConfigKeys.ROLE));
  }
}
