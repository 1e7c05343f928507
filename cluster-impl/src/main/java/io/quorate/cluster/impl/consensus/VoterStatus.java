/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.consensus;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/**
 * Whether it is settled that this node votes, or that it does not. A configuration counts from the
 * moment that it is in the log (Raft §6), and can be lost with the leader until it is committed.
 */
final class VoterStatus {
  /** Majorities of the old voters and of the new count. */
  private static final long UNDER_WAY = Long.MAX_VALUE;

  private final RaftPeerId self;
  private boolean votes;

  /** The index of the configuration in which that is so. */
  private long changed;

  VoterStatus(RaftPeerId self) {
    this.self = self;
  }

  /** To be asked often, as it notices changes that way. */
  synchronized boolean isSettled(RaftServer.Division division) {
    RaftConfiguration configuration = division.getRaftConf();
    boolean now =
        configuration.getCurrentPeers(RaftPeerRole.FOLLOWER).stream()
            .anyMatch(peer -> peer.getId().equals(self));
    if (now != votes || changed == UNDER_WAY) {
      votes = now;
      boolean ended = configuration.getPreviousPeers(RaftPeerRole.FOLLOWER).isEmpty();
      changed = ended ? configuration.getLogEntryIndex() : UNDER_WAY;
    }
    return division.getRaftLog().getLastCommittedIndex() >= changed;
  }
}
