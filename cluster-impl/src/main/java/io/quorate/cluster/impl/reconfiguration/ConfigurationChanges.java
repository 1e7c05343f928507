/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.reconfiguration;

import static io.quorate.cluster.impl.reconfiguration.ChangeFailures.refused;

import io.quorate.cluster.ClusterException.Code;
import io.quorate.cluster.HostPort;
import io.quorate.cluster.MembershipChangeException;
import io.quorate.cluster.impl.consensus.Consensus;
import io.quorate.cluster.impl.consensus.Peer;
import io.quorate.cluster.impl.consensus.RaftView;
import io.quorate.cluster.impl.membership.Membership;
import io.quorate.cluster.impl.membership.NodeInfo;
import io.quorate.cluster.impl.reconfiguration.autopilot.AnnouncedRole;
import io.quorate.cluster.impl.rpc.CallKind;
import io.quorate.cluster.impl.rpc.Links;
import io.quorate.cluster.impl.state.MemberRecord;
import io.quorate.cluster.impl.state.SystemCommand;
import io.quorate.cluster.impl.state.Tables;
import io.quorate.cluster.impl.threads.Futures;
import io.quorate.cluster.impl.writes.Batcher;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Adds nodes to the Raft configuration and removes them. Runs on the leader. */
final class ConfigurationChanges {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Duration REOPEN_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration VIEW_TIMEOUT = Duration.ofSeconds(5);

  private final String nodeId;
  private final Consensus consensus;
  private final Membership membership;
  private final PeerLiveness liveness;
  private final AddressBook addresses;
  private final Tables tables;
  private final Batcher batcher;
  private final Links links;
  private final RetryDelay retryDelay;
  private final LeadershipTransfer transfer;
  private final LogCompatibilityCheck logCompatibility;
  private final ConfigChangeQueue queue = new ConfigChangeQueue();
  private final Set<Peer> left = ConcurrentHashMap.newKeySet();

  ConfigurationChanges(
      String nodeId,
      Consensus consensus,
      Membership membership,
      PeerLiveness liveness,
      AddressBook addresses,
      Tables tables,
      Batcher batcher,
      Links links,
      RetryDelay retryDelay,
      LeadershipTransfer transfer) {
    this.nodeId = nodeId;
    this.consensus = consensus;
    this.membership = membership;
    this.liveness = liveness;
    this.addresses = addresses;
    this.tables = tables;
    this.batcher = batcher;
    this.links = links;
    this.retryDelay = retryDelay;
    this.transfer = transfer;
    this.logCompatibility = new LogCompatibilityCheck(consensus, tables, links, retryDelay);
  }

  /** As {@link RaftClusterAdmin#join}. */
  CompletableFuture<Void> join(String joining, String raftAddress) {
    String address;
    try {
      address = HostPort.parse(raftAddress).toString();
    } catch (IllegalArgumentException e) {
      return refused(Code.BAD_PAYLOAD, "raftAddr \"" + raftAddress + "\": " + e.getMessage());
    }
    return retryDelay
        .until(() -> isKnown(joining), VIEW_TIMEOUT)
        .thenCompose(waited -> enqueue(() -> joinPeer(joining, address)));
  }

  /** Whoever asks may have seen a new member, and its address, before this node does. */
  private boolean isKnown(String joining) {
    RaftView view = consensus.view();
    return !view.leaderReady()
        || findMember(view, joining)
            .map(info -> !info.raftAddress().isEmpty())
            .orElseGet(() -> view.peer(joining).isPresent());
  }

  private CompletableFuture<Void> joinPeer(String joining, String address) {
    RaftView view = consensus.view();
    if (!view.leaderReady()) {
      return refused(Code.NOT_LEADER, "not leader");
    }
    Optional<NodeInfo> info = findMember(view, joining);
    Optional<Peer> configured = view.peer(joining);
    if (configured.isPresent() && info.isEmpty()) {
      return updateAddress(configured.get(), address);
    }
    if (info.isEmpty()) {
      return refused(
          Code.UNKNOWN_MEMBER,
          joining
              + " is not seen in the view of "
              + nodeId
              + "; start it with quorate.membership.seeds naming a member, then join it");
    }
    if (AnnouncedRole.of(info.get().roles()) == AnnouncedRole.CLIENT) {
      return refused(
          Code.UNKNOWN_MEMBER,
          joining + " has quorate.role=client and cannot join; restart it as voter or listener");
    }
    boolean same =
        configured.isPresent() && configured.get().incarnation().equals(info.get().incarnation());
    boolean votes = AnnouncedRole.mayVote(info.get().roles());
    Optional<MembershipChangeException> refusal =
        JoinCheck.refusal(info.get(), address, view, tables);
    if (refusal.isPresent()) {
      return CompletableFuture.failedFuture(refusal.get());
    }
    return same && (configured.get().voter() || !votes)
        ? recordMember(info.get())
        : addPeer(info.get(), votes, System.nanoTime() + REOPEN_TIMEOUT.toNanos());
  }

  /** Retries for a node that has just left: it is unreachable until it has reopened its log. */
  private CompletableFuture<Void> addPeer(NodeInfo info, boolean voter, long deadlineNanos) {
    boolean reopens = hasLeft(info);
    return addPeer(info, voter)
        .handle(
            (done, failure) ->
                failure == null
                    ? CompletableFuture.<Void>completedFuture(null)
                    : reopens
                            && deadlineNanos - System.nanoTime() > 0
                            && Futures.cause(failure) instanceof MembershipChangeException refusal
                            && refusal.code() == Code.UNREACHABLE
                        ? retryDelay.then(() -> addPeer(info, voter, deadlineNanos))
                        : CompletableFuture.<Void>failedFuture(failure))
        .thenCompose(put -> put);
  }

  /** The configured incarnation if it is in the view, or else the member with that id. */
  Optional<NodeInfo> findMember(RaftView view, String id) {
    return view.peer(id)
        .flatMap(peer -> membership.member(id, peer.incarnation()))
        .or(() -> membership.member(id));
  }

  /** A configured node that is not seen is looked for where the operator says that it is now. */
  private CompletableFuture<Void> updateAddress(Peer peer, String address) {
    if (addresses.address(peer).equals(address)) {
      return CompletableFuture.completedFuture(null);
    }
    addresses.setAddress(peer.nodeId(), peer.incarnation(), address);
    String management =
        tables.members().member(peer.nodeId()).map(MemberRecord::managementAddress).orElse("");
    return recordMember(new MemberRecord(peer.nodeId(), peer.incarnation(), address, management));
  }

  private CompletableFuture<Void> recordMember(NodeInfo info) {
    return recordMember(
        new MemberRecord(
            info.nodeId(), info.incarnation(), info.raftAddress(), info.managementAddress()));
  }

  private CompletableFuture<Void> recordMember(MemberRecord record) {
    return tables.members().member(record.nodeId()).equals(Optional.of(record))
        ? CompletableFuture.completedFuture(null)
        : batcher.submitSystem(new SystemCommand.PutMember(record)).thenApply(recorded -> null);
  }

  /** Adds or promotes a node and records its addresses. Call from a queued change. */
  CompletableFuture<Void> addPeer(NodeInfo info, boolean voter) {
    Peer peer = new Peer(info.nodeId(), info.incarnation(), voter);
    return (voter
            ? logCompatibility.verify(info, TIMEOUT)
            : CompletableFuture.<Void>completedFuture(null))
        .thenCompose(compatible -> consensus.add(peer, TIMEOUT))
        .thenCompose(added -> recordMember(info))
        .thenApply(
            recorded -> {
              left.removeIf(gone -> gone.nodeId().equals(peer.nodeId()));
              return null;
            });
  }

  /** Makes a change when those before it have ended. */
  CompletableFuture<Void> enqueue(Supplier<CompletableFuture<Void>> change) {
    return queue.submit(change);
  }

  /** It was told to leave, and neither joined nor restarted since. */
  boolean hasLeft(NodeInfo info) {
    return left.stream()
        .anyMatch(
            gone ->
                gone.nodeId().equals(info.nodeId())
                    && gone.incarnation().equals(info.incarnation()));
  }

  /** Forgets removed nodes that have left the view, so that they may join after a restart. */
  void forgetDeparted() {
    left.removeIf(gone -> membership.member(gone.nodeId()).isEmpty());
  }

  /** As {@link RaftClusterAdmin#leave}. */
  CompletableFuture<Void> leave(String leaving) {
    return leaving.equals(nodeId) ? removePeer(leaving) : enqueue(() -> removePeer(leaving));
  }

  /** Removes a node. Call from a queued change, unless the leader removes itself. */
  CompletableFuture<Void> removePeer(String leaving) {
    RaftView view = consensus.view();
    if (!view.leaderReady()) {
      return refused(Code.NOT_LEADER, "not leader");
    }
    Optional<MembershipChangeException> refusal =
        LeaveCheck.refusal(leaving, view, liveness::isSeen, liveness::answers);
    if (refusal.isPresent()) {
      return CompletableFuture.failedFuture(refusal.get());
    }
    if (leaving.equals(nodeId)) {
      return transfer.transferThenRemove();
    }
    Peer peer = view.peer(leaving).orElseThrow();
    left.add(peer);
    return consensus
        .remove(leaving, TIMEOUT)
        .whenComplete(
            (done, failure) -> {
              if (failure != null) {
                left.remove(peer);
              }
            })
        .thenCompose(done -> batcher.submitSystem(new SystemCommand.RemoveMember(leaving)))
        .thenApply(
            done -> {
              // Best effort: it may be gone already.
              links.call(peer, CallKind.REMOVED, new byte[0]);
              return null;
            });
  }
}
