/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.state.digests;

import io.quorate.cluster.impl.consensus.Peer;
import io.quorate.cluster.impl.consensus.RaftView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Counts the voters' digests at each index and decides whether this node is outvoted. Without a
 * majority the largest group wins, and the leader's group wins a tie. Not thread-safe.
 */
final class DigestVotes {
  private static final int OPEN_QUESTIONS = 16;

  /**
   * This node has to halt.
   *
   * @param by a node that has another digest, the leader if it has
   * @param reason the message for the operator
   */
  record Outvoted(String by, String reason) {}

  private final String nodeId;
  private final TreeMap<Long, Map<String, Long>> votes = new TreeMap<>();

  DigestVotes(String nodeId) {
    this.nodeId = nodeId;
  }

  /** Adds one, if it is of this cluster; answers whether this node has to halt. */
  Optional<Outvoted> add(String from, DigestAnswer answer, RaftView now) {
    if (!answer.question().isOf(now)) {
      return Optional.empty();
    }
    long index = answer.question().index();
    votes.computeIfAbsent(index, asked -> new HashMap<>()).put(from, answer.digest());
    while (votes.size() > OPEN_QUESTIONS) {
      votes.pollFirstEntry();
    }
    return count(index, now);
  }

  /**
   * Decides after the last round of calls, if a majority but not all voters have replied. The
   * others, which may have halted, count with the digest they announced, if any.
   */
  Optional<Outvoted> end(DigestComparison comparison, RaftView now) {
    long index = comparison.question().index();
    Map<String, Long> digests = votes.getOrDefault(index, Map.of());
    long answered = voters(now).filter(digests::containsKey).count();
    if (!comparison.question().isOf(now)
        || answered < now.majority()
        || answered == voters(now).count()) {
      return Optional.empty();
    }
    voters(now)
        .forEach(
            id -> comparison.announced(id).ifPresent(digest -> digests.putIfAbsent(id, digest)));
    return count(index, now);
  }

  private static Stream<String> voters(RaftView now) {
    return now.peers().stream().filter(Peer::voter).map(Peer::nodeId);
  }

  private Optional<Outvoted> count(long index, RaftView now) {
    Map<String, Long> digests = votes.getOrDefault(index, Map.of());
    Long own = digests.get(nodeId);
    return own == null || agrees(own, digests, now)
        ? Optional.empty()
        : Optional.of(
            new Outvoted(
                other(own, digests, now),
                "at index "
                    + index
                    + " this node's state differs from that of others ("
                    + digests
                    + "); a replicated method is not deterministic, or memory or disk is bad;"
                    + " docs/operations/skip-an-entry.md says what to do, and when clusterctl"
                    + " recover --skip-entry helps"));
  }

  private static String other(long own, Map<String, Long> digests, RaftView now) {
    List<String> others =
        digests.entrySet().stream()
            .filter(one -> one.getValue() != own)
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    return now.leader().map(Peer::nodeId).filter(others::contains).orElse(others.get(0));
  }

  private static boolean agrees(long own, Map<String, Long> digests, RaftView now) {
    Map<Long, Integer> counts = new HashMap<>();
    int voters = 0;
    int answered = 0;
    for (Peer peer : now.peers()) {
      if (peer.voter()) {
        voters++;
        Long digest = digests.get(peer.nodeId());
        if (digest != null) {
          answered++;
          counts.merge(digest, 1, Integer::sum);
        }
      }
    }
    int most = counts.values().stream().mapToInt(Integer::intValue).max().orElse(0);
    int mine = counts.getOrDefault(own, 0);
    boolean majorityElsewhere = most > voters / 2 && mine < most;
    boolean allAnswered = answered == voters && counts.size() > 1;
    Long leaders = now.leader().map(leader -> digests.get(leader.nodeId())).orElse(null);
    boolean lostTie =
        allAnswered
            && mine == most
            && leaders != null
            && counts.getOrDefault(leaders, 0) == most
            && leaders != own;
    return !majorityElsewhere && !(allAnswered && mine < most) && !lostTie;
  }
}
