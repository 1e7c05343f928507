/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl;

import io.quorate.cluster.ClusterException;
import io.quorate.cluster.ClusterException.Code;
import io.quorate.cluster.ClusterStartException;
import io.quorate.cluster.ConfigKeys;
import io.quorate.cluster.EventStart;
import io.quorate.cluster.HostPort;
import io.quorate.cluster.NotCommittedException;
import io.quorate.cluster.Subscription;
import io.quorate.cluster.event.ClusterEvent;
import io.quorate.cluster.event.LeaderChanged;
import io.quorate.cluster.event.MemberJoined;
import io.quorate.cluster.impl.consensus.EngineLocals;
import io.quorate.cluster.impl.consensus.Peer;
import io.quorate.cluster.impl.consensus.RaftView;
import io.quorate.cluster.impl.discovery.Found;
import io.quorate.cluster.impl.events.EventBus;
import io.quorate.cluster.impl.format.ProductVersion;
import io.quorate.cluster.impl.management.net.HostedServices;
import io.quorate.cluster.impl.membership.Seeds;
import io.quorate.cluster.spi.LogCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the parts of a node in order, and closes them in reverse. */
final class NodeLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(NodeLifecycle.class);
  private static final Logger EVENTS = LoggerFactory.getLogger(EventBus.LOG_NAME);

  private final NodeParts parts;
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private final NodeReactions reactions;
  private final Management management;
  private boolean started;
  private boolean closed;
  private boolean hasLeft;

  NodeLifecycle(NodeParts parts) {
    this.parts = parts;
    this.management = new Management(parts);
    this.reactions = new NodeReactions(parts, ready, management);
  }

  /** Binds and begins; what was started is closed when something cannot be. */
  synchronized void start() {
    EVENTS.info(
        "{}: starting Quorate {} in cluster {}, data in {}",
        parts.nodeId(),
        ProductVersion.get(),
        parts.config().get(ConfigKeys.CLUSTER_NAME),
        parts
            .config()
            .get(ConfigKeys.DATA_DIR)
            .map(Path::toString)
            .orElse("a temporary directory"));
    try {
      parts.listener().reactions(reactions);
      parts.consensus().start();
      parts.discovery().start(this::seek);
      parts.membership().start();
      announce();
      management.start();
      announce();
      NodeSecurity.watch(parts);
      reactions.start();
      started = true;
    } catch (ClusterStartException e) {
      close();
      throw e;
    } catch (RuntimeException e) {
      close();
      throw new ClusterStartException(String.valueOf(e.getMessage()), e);
    }
    EVENTS.info(
        "{}: started; Raft listens on {}, membership on {}, management on {}",
        parts.nodeId(),
        parts.membership().self().raftAddress(),
        parts.membership().self().membershipAddress(),
        parts.membership().self().managementAddress());
  }

  private void seek(Found found) {
    parts.membership().seek(new Seeds(found.addresses(), found.names(), found.definite()));
  }

  private void announce() {
    HostPort raft =
        new Advertised(parts.config())
            .of(
                ConfigKeys.RAFT_ADDRESS,
                ConfigKeys.RAFT_ADVERTISED_ADDRESS,
                parts.consensus().port());
    Optional<HostPort> managed = management.advertised();
    new LoopbackDoubts(parts.config())
        .of(raft, managed)
        .forEach(doubt -> LOG.warn("{}: {} {}", parts.nodeId(), LogCode.LOOPBACK_ADDRESS, doubt));
    String managementAddress = managed.map(HostPort::toString).orElse("");
    parts.membership().update(info -> info.withAddresses(raft.toString(), managementAddress));
  }

  CompletionStage<Void> ready() {
    return ready.minimalCompletionStage();
  }

  boolean hasCaughtUp() {
    return reactions.hasCaughtUp();
  }

  /** Management's gRPC services, for a server of the application's own. */
  HostedServices hostedServices() {
    return management.hosted();
  }

  boolean isClosed() {
    return parts.isClosed();
  }

  Subscription subscribe(Consumer<? super ClusterEvent> subscriber, EventStart start) {
    List<ClusterEvent> first = new ArrayList<>();
    if (start == EventStart.CURRENT_STATE) {
      RaftView view = parts.consensus().view();
      parts.report().seen(view).forEach(member -> first.add(new MemberJoined(member)));
      LeaderChanged seen =
          new LeaderChanged(Optional.empty(), view.leader().map(Peer::nodeId), view.term());
      return parts.events().subscribeWithLeader(subscriber, first, seen);
    }
    return parts.events().subscribe(subscriber, first);
  }

  /** Hands over, lets what is in flight end, and releases everything. */
  void close() {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
    }
    parts.markClosed();
    EVENTS.info("{}: stopping", parts.nodeId());
    Duration patience = parts.config().get(ConfigKeys.SHUTDOWN_TIMEOUT);
    Farewell farewell = new Farewell(parts, patience, reactions::isRemoved);
    quietly("management", management::close);
    if (started) {
      quietly("topics", () -> parts.delivery().drain(System.nanoTime() + patience.toNanos() / 2));
      quietly("hand-over", () -> hasLeft = farewell.take());
      quietly("writes", () -> farewell.drain());
    }
    reactions.stop();
    parts.origin().close();
    parts.reads().close();
    parts.batcher().failQueued(Code.CLOSED, "the node is closing");
    ready.completeExceptionally(
        NotCommittedException.of(Code.CLOSED, "the node was closed before it was ready"));
    quietly("discovery", parts.discovery()::close);
    quietly("membership", parts.membership()::close);
    quietly("handlers' methods", () -> parts.state().awaitIdle(patience));
    quietly("consensus", parts.consensus()::close);
    if (hasLeft || reactions.isRemoved()) {
      parts.identity().removed();
    }
    parts.changes().close();
    quietly("threads", parts.threads()::close);
    quietly("handlers", parts.handlers()::close);
    quietly("data directory", parts.identity()::close);
    EngineLocals.release();
    EVENTS.info("{}: stopped", parts.nodeId());
  }

  private void quietly(String what, Closing closing) {
    try {
      closing.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ClusterException e) {
      LOG.debug("{}: closing {}: {}", parts.nodeId(), what, e.getMessage());
    } catch (Exception e) {
      LOG.warn("{}: {} did not close cleanly", parts.nodeId(), what, e);
    }
  }

  @FunctionalInterface
  private interface Closing {
    void close() throws Exception;
  }
}
