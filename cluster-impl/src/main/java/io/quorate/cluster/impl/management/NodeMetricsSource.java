/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.management;

import io.quorate.cluster.Member;
import io.quorate.cluster.impl.consensus.Consensus;
import io.quorate.cluster.impl.discovery.Discovery;
import io.quorate.cluster.impl.membership.Membership;
import io.quorate.cluster.impl.security.Plane;
import io.quorate.cluster.impl.security.Tls;
import io.quorate.cluster.impl.state.ReplicatedState;
import io.quorate.cluster.impl.storage.DiskWatch;
import io.quorate.cluster.impl.storage.NodeIdentity;
import io.quorate.cluster.impl.storage.SnapshotTrigger;
import io.quorate.cluster.impl.telemetry.ConnectionStats;
import io.quorate.cluster.impl.telemetry.DiscoveryStats;
import io.quorate.cluster.impl.telemetry.MetricsSource;
import io.quorate.cluster.impl.telemetry.TlsStats;
import io.quorate.cluster.impl.telemetry.TopicStats;
import io.quorate.cluster.impl.topics.delivery.Delivery;
import io.quorate.cluster.impl.writes.WriteClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** Reads the current values of the node's gauges from its parts. */
public final class NodeMetricsSource implements MetricsSource {
  private final Consensus consensus;
  private final Membership membership;
  private final Discovery discovery;
  private final ReplicatedState state;
  private final WriteClient writes;
  private final Delivery delivery;
  private final NodeIdentity identity;
  private final DiskWatch disk;
  private final SnapshotTrigger snapshots;
  private final StatusReport report;
  private final Optional<Tls> tls;

  public NodeMetricsSource(
      Consensus consensus,
      Membership membership,
      Discovery discovery,
      ReplicatedState state,
      WriteClient writes,
      Delivery delivery,
      NodeIdentity identity,
      DiskWatch disk,
      SnapshotTrigger snapshots,
      StatusReport report,
      Optional<Tls> tls) {
    this.consensus = consensus;
    this.membership = membership;
    this.discovery = discovery;
    this.state = state;
    this.writes = writes;
    this.delivery = delivery;
    this.identity = identity;
    this.disk = disk;
    this.snapshots = snapshots;
    this.report = report;
    this.tls = tls;
  }

  @Override
  public int members() {
    return membership.view().members().size();
  }

  @Override
  public boolean isLeader() {
    return consensus.view().leaderReady();
  }

  @Override
  public boolean leaderKnown() {
    return consensus.view().leader().isPresent();
  }

  @Override
  public boolean healthy() {
    return report.status().healthy();
  }

  @Override
  public long term() {
    return consensus.view().term();
  }

  @Override
  public long commitIndex() {
    return consensus.view().commitIndex();
  }

  @Override
  public long appliedIndex() {
    return state.applied().index();
  }

  @Override
  public long pendingCommands() {
    return writes.pendingCommands();
  }

  @Override
  public long pendingBytes() {
    return writes.pendingBytes();
  }

  @Override
  public long sessions() {
    return state.tables().sessions().size();
  }

  @Override
  public long logBytes() {
    return identity.logBytes();
  }

  @Override
  public long freeSpaceBytes() {
    return disk.freeBytes();
  }

  @Override
  public long snapshotIndex() {
    return snapshots.index();
  }

  @Override
  public OptionalDouble snapshotAgeSeconds() {
    return snapshots.ageSeconds();
  }

  @Override
  public ConnectionStats connections() {
    return consensus.connections();
  }

  @Override
  public Optional<TlsStats> tls() {
    return tls.map(NodeMetricsSource::tlsStats);
  }

  @Override
  public TopicStats topics() {
    return delivery.stats();
  }

  @Override
  public List<DiscoveryStats> discovery() {
    return discovery.stats().stream()
        .map(
            kind ->
                new DiscoveryStats(kind.kind(), kind.polls(), kind.failures(), kind.addresses()))
        .toList();
  }

  @Override
  public Map<String, Double> memberHealth() {
    Map<String, Double> health = new TreeMap<>();
    for (Member member : report.members(consensus.view())) {
      health.put(member.id(), member.health());
    }
    return health;
  }

  private static TlsStats tlsStats(Tls tls) {
    Map<String, Long> refusals = new HashMap<>();
    for (Plane plane : Plane.values()) {
      refusals.put(plane.label(), tls.refusals(plane));
    }
    return new TlsStats(tls.validFor().toMillis() / 1e3, tls.generation() - 1L, refusals);
  }
}
