/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.reconfiguration;

import io.quorate.cluster.ClusterConfig;
import io.quorate.cluster.ConfigKeys;
import io.quorate.cluster.JoinMode;
import io.quorate.cluster.NodeRole;
import io.quorate.cluster.impl.consensus.Consensus;
import io.quorate.cluster.impl.consensus.Peer;
import io.quorate.cluster.impl.consensus.RaftView;
import io.quorate.cluster.impl.membership.AnnouncedNumber;
import io.quorate.cluster.impl.membership.Membership;
import io.quorate.cluster.impl.membership.NodeInfo;
import io.quorate.cluster.spi.NodeHealth;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Whether this node has the place in the configuration that it is there for. Until then it is not
 * ready: whoever restarts one node after the other would take the next voter away too early.
 */
public record VoterAdmission(ClusterConfig config, Consensus consensus, Membership membership) {
  /** One of the values of {@link NodeHealth#AWAITS}, if it waits for anything. */
  public Optional<String> awaits() {
    if (consensus.isBeingChanged()) {
      return Optional.of(NodeHealth.CHANGE);
    }
    RaftView view = consensus.view();
    NodeInfo self = membership.self();
    return config.get(ConfigKeys.ROLE) == NodeRole.VOTER
            && isToVote(view, self.nodeId(), self.incarnation(), mostVoters(view))
        ? Optional.of(NodeHealth.VOTE)
        : Optional.empty();
  }

  /**
   * Whether a node has the log, and no vote yet although there is room. While it is being added the
   * configuration is the one before: without it, or with the storage that it had.
   */
  static boolean isToVote(RaftView view, String nodeId, String incarnation, int mostVoters) {
    List<Peer> voters = view.peers().stream().filter(Peer::voter).toList();
    return view.clusterId().isPresent()
        && !voters.contains(new Peer(nodeId, incarnation, true))
        && voters.stream().filter(peer -> !peer.nodeId().equals(nodeId)).count() < mostVoters;
  }

  /** What the leader is set to counts; an older version does not say it. */
  private int mostVoters(RaftView view) {
    return view.leader()
        .flatMap(leader -> membership.member(leader.nodeId(), leader.incarnation()))
        .map(leader -> AnnouncedNumber.MOST_VOTERS.of(leader.roles()))
        .filter(OptionalInt::isPresent)
        .map(OptionalInt::getAsInt)
        .orElseGet(() -> mostVoters(config));
  }

  /** Up to how many voters a leader with these settings lets nodes vote by itself. */
  public static int mostVoters(ClusterConfig config) {
    return config.get(ConfigKeys.JOIN) == JoinMode.AUTO
        ? config.get(ConfigKeys.AUTOPILOT_MAX_VOTERS)
        : 0;
  }
}
