/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.reconfiguration;

import static io.quorate.cluster.impl.reconfiguration.ChangeFailures.refused;

import io.quorate.cluster.ClusterException.Code;
import io.quorate.cluster.impl.consensus.Consensus;
import io.quorate.cluster.impl.consensus.Peer;
import io.quorate.cluster.impl.consensus.RaftView;
import io.quorate.cluster.impl.rpc.CallKind;
import io.quorate.cluster.impl.rpc.Links;
import io.quorate.cluster.impl.rpc.RemoteRefusal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Gives the leadership to another voter. On the leader. */
final class LeadershipTransfer {
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(3);

  private final String nodeId;
  private final Consensus consensus;
  private final PeerLiveness presence;
  private final Links links;
  private final RetryDelay pause;

  LeadershipTransfer(
      String nodeId, Consensus consensus, PeerLiveness presence, Links links, RetryDelay pause) {
    this.nodeId = nodeId;
    this.consensus = consensus;
    this.presence = presence;
    this.links = links;
    this.pause = pause;
  }

  /** To whoever has most of the log. */
  CompletableFuture<String> toMostUpToDate() {
    RaftView view = consensus.view();
    if (!view.leaderReady()) {
      return refused(Code.NOT_LEADER, "not leader");
    }
    return consensus
        .mostUpToDate(presence::isThere)
        .map(this::to)
        .orElseGet(
            () -> refused(Code.NO_QUORUM, "no other voter is seen and answers that could lead"));
  }

  /** To a voter that has applied an entry, as others would answer no write for a while. */
  CompletableFuture<String> toWhoHasApplied(long index) {
    CompletableFuture<Optional<String>> found = CompletableFuture.completedFuture(Optional.empty());
    for (Peer peer : consensus.view().peers()) {
      if (peer.voter() && !peer.nodeId().equals(nodeId) && presence.isThere(peer)) {
        found =
            found.thenCompose(
                earlier ->
                    earlier.isPresent()
                        ? CompletableFuture.completedFuture(earlier)
                        : hasApplied(peer, index)
                            .thenApply(yes -> Optional.of(peer.nodeId()).filter(id -> yes)));
      }
    }
    return found.thenCompose(
        target ->
            target
                .map(this::to)
                .orElseGet(
                    () -> refused(Code.NO_QUORUM, "no other voter has applied entry " + index)));
  }

  private CompletableFuture<Boolean> hasApplied(Peer peer, long index) {
    return links
        .call(peer, CallKind.APPLIED, new byte[0])
        .handle(
            (answer, failure) ->
                failure == null
                    && answer.length == Long.BYTES
                    && ByteBuffer.wrap(answer).getLong() >= index);
  }

  /** Answers who leads then. */
  CompletableFuture<String> to(String target) {
    RaftView view = consensus.view();
    if (!view.leaderReady()) {
      return refused(Code.NOT_LEADER, "not leader");
    }
    if (target.equals(nodeId)) {
      return CompletableFuture.completedFuture(target);
    }
    if (view.peer(target).filter(Peer::voter).isEmpty()) {
      return refused(Code.UNKNOWN_MEMBER, target + " is not a voter of " + ids(view));
    }
    return consensus.transfer(target, TRANSFER_TIMEOUT).thenApply(done -> target);
  }

  private static String ids(RaftView view) {
    return view.peers().stream().map(Peer::nodeId).sorted().toList().toString();
  }

  /** The leader leaves: the next leader removes it. */
  CompletableFuture<Void> andLeave() {
    Optional<String> target = consensus.mostUpToDate(presence::isThere);
    if (target.isEmpty()) {
      return refused(Code.NO_QUORUM, "no other voter could take over");
    }
    Peer successor = consensus.view().peer(target.get()).orElseThrow();
    return consensus
        .transfer(target.get(), TRANSFER_TIMEOUT)
        .thenCompose(
            done -> askSuccessor(successor, System.nanoTime() + TRANSFER_TIMEOUT.toNanos()))
        .handle(
            (done, failure) -> {
              if (failure == null) {
                return null;
              }
              throw ChangeFailures.translated(successor, failure);
            });
  }

  /**
   * It answers that it does not lead until it has applied what was committed before its term, and
   * that too few are there until the others have answered it.
   */
  private CompletableFuture<byte[]> askSuccessor(Peer successor, long deadlineNanos) {
    return links
        .call(successor, CallKind.LEAVE, nodeId.getBytes(StandardCharsets.UTF_8))
        .handle(
            (done, failure) ->
                failure == null
                    ? CompletableFuture.completedFuture(done)
                    : isTooEarly(failure) && System.nanoTime() - deadlineNanos < 0
                        ? pause.then(() -> askSuccessor(successor, deadlineNanos))
                        : CompletableFuture.<byte[]>failedFuture(failure))
        .thenCompose(asked -> asked);
  }

  private static boolean isTooEarly(Throwable failure) {
    return ChangeFailures.cause(failure) instanceof RemoteRefusal refusal
        && (refusal.code() == Code.NOT_LEADER || refusal.code() == Code.NO_QUORUM);
  }
}
