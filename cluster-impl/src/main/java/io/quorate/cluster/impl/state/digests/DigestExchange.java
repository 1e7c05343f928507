/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.state.digests;

import io.quorate.cluster.impl.consensus.Consensus;
import io.quorate.cluster.impl.consensus.RaftView;
import io.quorate.cluster.impl.membership.Membership;
import io.quorate.cluster.impl.membership.MessageKinds;
import io.quorate.cluster.impl.rpc.Links;
import io.quorate.cluster.impl.state.HaltSwitch;
import io.quorate.cluster.impl.state.ReplicatedState;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Compares the rolling digests of applied outcomes between nodes. The leader periodically names an
 * index, and every node broadcasts its digest at that index. On a mismatch, {@link
 * DigestConfirmation} decides whether this node halts.
 *
 * <p>Messages from other clusters, whose nodes may have the same ids, and digests that were not
 * requested are ignored. Confined to the scheduler's thread, except for {@link #answer}.
 */
public final class DigestExchange {
  private static final byte[] UNKNOWN = new byte[0];

  private final LongSupplier applied;
  private final LongFunction<OptionalLong> digests;
  private final Supplier<RaftView> view;
  private final BooleanSupplier halted;
  private final Broadcaster broadcaster;
  private final DigestConfirmation confirmation;
  private final DigestComparisons comparisons = new DigestComparisons();
  private long lastAsked = -1;

  /** Sends a message to all members. */
  @FunctionalInterface
  interface Broadcaster {
    void broadcast(byte kind, byte[] payload);
  }

  /**
   * What one node does.
   *
   * @param applied the last index that it has applied
   * @param digests its digest after an entry, if that was applied lately
   */
  DigestExchange(
      LongSupplier applied,
      LongFunction<OptionalLong> digests,
      Supplier<RaftView> view,
      BooleanSupplier halted,
      Broadcaster broadcaster,
      DigestConfirmation confirmation) {
    this.applied = applied;
    this.digests = digests;
    this.view = view;
    this.halted = halted;
    this.broadcaster = broadcaster;
    this.confirmation = confirmation;
  }

  /** The digests of this state, which has to halt where most others differ. */
  public static DigestExchange of(
      String nodeId,
      ReplicatedState state,
      Consensus consensus,
      Membership membership,
      Links links,
      HaltSwitch halt,
      ScheduledExecutorService timer) {
    return new DigestExchange(
        () -> state.applied().index(),
        state.digests()::at,
        consensus::view,
        halt::isHalted,
        membership::broadcast,
        new DigestConfirmation(
            nodeId,
            links,
            consensus::view,
            halt,
            timer,
            new FirstDifference(state.digests()::at, links),
            state.digests()::called));
  }

  /** On the leader, now and then: asks all for their digest at the newest index. */
  public void requestDigests() {
    RaftView now = view.get();
    long index = applied.getAsLong();
    if (now.leaderReady() && now.clusterId().isPresent() && index > lastAsked) {
      lastAsked = index;
      DigestQuestion question = new DigestQuestion(now.clusterId().get(), index);
      broadcaster.broadcast(MessageKinds.DIGEST_ASK, question.encode());
      comparisons.open(question);
      tick();
    }
  }

  /** A leader asks for the digest at an index. */
  public void onRequest(byte[] message) {
    DigestQuestion.decode(message)
        .filter(question -> question.isOf(view.get()))
        .ifPresent(
            question -> {
              comparisons.open(question);
              tick();
            });
  }

  /** Announces the requested digests whose index this node has applied by now. */
  public void tick() {
    for (DigestComparison comparison : comparisons.due(applied.getAsLong())) {
      OptionalLong digest = digests.apply(comparison.question().index());
      if (digest.isPresent() && comparison.question().isOf(view.get()) && !halted.getAsBoolean()) {
        comparison.setOwn(digest.getAsLong());
        comparisons.answered(comparison);
        announce(comparison);
        compare(comparison);
      }
    }
  }

  private void announce(DigestComparison comparison) {
    long digest = comparison.own().orElseThrow();
    broadcaster.broadcast(
        MessageKinds.DIGEST_TELL, new DigestAnswer(comparison.question(), digest).encode());
  }

  /** Handles the digest that another node has announced. */
  public void onDigest(String from, byte[] message) {
    RaftView now = view.get();
    DigestAnswer.decode(message)
        .filter(answer -> answer.question().isOf(now) && now.peer(from).isPresent())
        .ifPresent(
            answer ->
                comparisons
                    .find(answer.question().index())
                    .ifPresent(
                        comparison -> {
                          comparison.onAnnounced(from, answer.digest());
                          compare(comparison);
                        }));
  }

  private void compare(DigestComparison comparison) {
    if (comparison.differs()) {
      confirmation.begin(comparison);
    }
  }

  /**
   * Retries open confirmations; called periodically. A halted node cannot be called, so it repeats
   * its broadcast for those that must decide without it.
   */
  public void confirm() {
    for (DigestComparison comparison : comparisons.answered()) {
      if (!halted.getAsBoolean()) {
        confirmation.retry(comparison);
      } else if (comparison.isConfirming() && comparison.takeRound(DigestConfirmation.ROUNDS)) {
        announce(comparison);
      }
    }
  }

  /** Answers the call of a node that wants to know for sure; safe from any thread. */
  public CompletableFuture<byte[]> answer(byte[] body) {
    return CompletableFuture.completedFuture(
        DigestQuestion.decode(body)
            .filter(question -> question.isOf(view.get()) && !halted.getAsBoolean())
            .map(this::encoded)
            .orElse(UNKNOWN));
  }

  private byte[] encoded(DigestQuestion question) {
    OptionalLong digest = digests.apply(question.index());
    return digest.isPresent() ? new DigestAnswer(question, digest.getAsLong()).encode() : UNKNOWN;
  }
}
