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
 * Digests of nodes, by index, and what follows for this one. Where no value has a majority the
 * largest group goes on, and of equal ones the leader's. Not for use from several threads.
 */
final class DigestVotes {
  private static final int OPEN_QUESTIONS = 16;

  /**
   * This node has to halt.
   *
   * @param by a node that has another digest, the leader if it has
   * @param reason what was told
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
   * Nobody is called any more. Where a majority has answered and not all have, which decided then,
   * the others count by what they told before, as nodes do that have halted; one that told nothing
   * may know better, and decides nothing.
   */
  Optional<Outvoted> end(OpenQuestion question, RaftView now) {
    long index = question.question().index();
    Map<String, Long> told = votes.getOrDefault(index, Map.of());
    long answered = voters(now).filter(told::containsKey).count();
    if (!question.question().isOf(now)
        || answered < now.majority()
        || answered == voters(now).count()) {
      return Optional.empty();
    }
    voters(now).forEach(id -> question.told(id).ifPresent(digest -> told.putIfAbsent(id, digest)));
    return count(index, now);
  }

  private static Stream<String> voters(RaftView now) {
    return now.peers().stream().filter(Peer::voter).map(Peer::nodeId);
  }

  private Optional<Outvoted> count(long index, RaftView now) {
    Map<String, Long> told = votes.getOrDefault(index, Map.of());
    Long own = told.get(nodeId);
    return own == null || agrees(own, told, now)
        ? Optional.empty()
        : Optional.of(
            new Outvoted(
                other(own, told, now),
                "at index "
                    + index
                    + " this node's state differs from that of others ("
                    + told
                    + "); a replicated method is not deterministic, or memory or disk is bad;"
                    + " docs/operations/skip-an-entry.md says what to do, and when clusterctl"
                    + " recover --skip-entry helps"));
  }

  private static String other(long own, Map<String, Long> told, RaftView now) {
    List<String> others =
        told.entrySet().stream()
            .filter(one -> one.getValue() != own)
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    return now.leader().map(Peer::nodeId).filter(others::contains).orElse(others.get(0));
  }

  private static boolean agrees(long own, Map<String, Long> told, RaftView now) {
    Map<Long, Integer> counts = new HashMap<>();
    int voters = 0;
    int heard = 0;
    for (Peer peer : now.peers()) {
      if (peer.voter()) {
        voters++;
        Long digest = told.get(peer.nodeId());
        if (digest != null) {
          heard++;
          counts.merge(digest, 1, Integer::sum);
        }
      }
    }
    int most = counts.values().stream().mapToInt(Integer::intValue).max().orElse(0);
    int mine = counts.getOrDefault(own, 0);
    boolean majorityElsewhere = most > voters / 2 && mine < most;
    boolean allHeard = heard == voters && counts.size() > 1;
    Long leaders = now.leader().map(leader -> told.get(leader.nodeId())).orElse(null);
    boolean lostTie =
        allHeard
            && mine == most
            && leaders != null
            && counts.getOrDefault(leaders, 0) == most
            && leaders != own;
    return !majorityElsewhere && !(allHeard && mine < most) && !lostTie;
  }
}
