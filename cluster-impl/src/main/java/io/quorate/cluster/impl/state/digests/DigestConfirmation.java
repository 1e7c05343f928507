/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.state.digests;

import io.quorate.cluster.impl.consensus.Peer;
import io.quorate.cluster.impl.consensus.RaftView;
import io.quorate.cluster.impl.rpc.CallKind;
import io.quorate.cluster.impl.rpc.Links;
import io.quorate.cluster.impl.rpc.RemoteRefusal;
import io.quorate.cluster.impl.state.HaltSwitch;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Halts this node when others have another digest than it has. Whoever gets a message in can say so
 * in their names, so they are called, where the called is who it is called; what they answer
 * counts. Confined to the scheduler's thread.
 */
final class DigestConfirmation {
  private static final Logger LOG = LoggerFactory.getLogger(DigestConfirmation.class);

  /** How often those are called that do not answer, or have not applied as much yet. */
  static final int ROUNDS = 10;

  private final String nodeId;
  private final Links links;
  private final Supplier<RaftView> view;
  private final HaltSwitch halt;
  private final Executor scheduler;
  private final DigestVotes votes;
  private final FirstDifference difference;
  private final LongFunction<List<String>> called;

  /**
   * What one node does.
   *
   * @param called the operations that an entry called
   */
  DigestConfirmation(
      String nodeId,
      Links links,
      Supplier<RaftView> view,
      HaltSwitch halt,
      Executor scheduler,
      FirstDifference difference,
      LongFunction<List<String>> called) {
    this.nodeId = nodeId;
    this.links = links;
    this.view = view;
    this.halt = halt;
    this.scheduler = scheduler;
    this.votes = new DigestVotes(nodeId);
    this.difference = difference;
    this.called = called;
  }

  /** A message says that another node has another digest. */
  void begin(OpenQuestion question) {
    OptionalLong own = question.own();
    if (!question.isBegun() && own.isPresent()) {
      LOG.debug(
          "{}: at index {} others are said to have another digest; asking them",
          nodeId,
          question.question().index());
      vote(question, nodeId, own.getAsLong());
      round(question);
    }
  }

  /** Now and then: calls those once more whose digests are not known. */
  void again(OpenQuestion question) {
    if (question.isBegun()) {
      round(question);
    }
  }

  private void round(OpenQuestion question) {
    if (halt.isHalted()) {
      return;
    }
    if (!question.takeRound(ROUNDS)) {
      if (question.end()) {
        votes.end(question, view.get()).ifPresent(outvoted -> halt(question.question(), outvoted));
      }
      return;
    }
    for (Peer peer : view.get().peers()) {
      if (peer.voter() && !peer.nodeId().equals(nodeId) && question.call(peer.nodeId())) {
        CompletableFuture<byte[]> unused =
            links
                .call(peer, CallKind.DIGEST, question.question().encode())
                .whenCompleteAsync(
                    (answer, failure) -> ended(question, peer.nodeId(), answer, failure),
                    scheduler);
      }
    }
  }

  private void ended(
      OpenQuestion question, String peer, byte @Nullable [] answer, @Nullable Throwable failure) {
    question.ended(peer);
    if (answer != null) {
      DigestAnswer.decode(answer)
          .filter(found -> found.question().equals(question.question()))
          .ifPresent(found -> vote(question, peer, found.digest()));
    } else if (isOlder(failure)) {
      Optional<Long> told = question.told(peer);
      told.ifPresent(digest -> vote(question, peer, digest));
    } else {
      LOG.debug("{}: {} does not tell its digest", nodeId, peer, failure);
    }
  }

  /** A node of before answers that it does not know the call; what was told in its name counts. */
  private static boolean isOlder(@Nullable Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return cause instanceof RemoteRefusal;
  }

  private void vote(OpenQuestion question, String from, long digest) {
    question.settled(from);
    if (halt.isHalted()) {
      return;
    }
    votes
        .add(from, new DigestAnswer(question.question(), digest), view.get())
        .ifPresent(outvoted -> halt(question.question(), outvoted));
  }

  private void halt(DigestQuestion question, DigestVotes.Outvoted outvoted) {
    Optional<Peer> other = view.get().peer(outvoted.by());
    halt.halt(outvoted.reason(), null);
    other.ifPresent(peer -> explain(peer, question));
  }

  private void explain(Peer other, DigestQuestion question) {
    CompletableFuture<Void> unused =
        difference
            .find(other, question)
            .thenAccept(first -> first.ifPresent(index -> halt.explain(inWords(index, other))))
            .exceptionally(
                failure -> {
                  LOG.debug("{}: {} does not tell its digests", nodeId, other, failure);
                  return null;
                });
  }

  private String inWords(long index, Peer other) {
    List<String> operations = called.apply(index);
    return "the first entry with another result than on "
        + other.nodeId()
        + " is "
        + index
        + (operations.isEmpty() ? "" : ", which calls " + String.join(", ", operations));
  }
}
