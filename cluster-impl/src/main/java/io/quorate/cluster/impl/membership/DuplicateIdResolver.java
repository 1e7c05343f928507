/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.membership;

import io.quorate.cluster.spi.LogCode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jgroups.Address;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves a conflict with another member over this node's id: the later one leaves. Used by one
 * thread.
 */
final class DuplicateIdResolver {
  private static final Logger LOG = LoggerFactory.getLogger(DuplicateIdResolver.class);

  private final String nodeId;
  private final Supplier<NodeInfo> self;
  private final FrameChannel frames;
  private final CompletableFuture<Void> settled;
  private final ListenerDispatcher dispatcher;
  private final Runnable expelled;
  private final Set<Address> refused = new HashSet<>();
  private boolean refusedSelf;

  /**
   * Creates the resolver.
   *
   * @param settled what the start of this node waits for; failed if this node loses before that
   * @param expelled called if this node loses while it runs
   */
  DuplicateIdResolver(
      String nodeId,
      Supplier<NodeInfo> self,
      FrameChannel frames,
      CompletableFuture<Void> settled,
      ListenerDispatcher dispatcher,
      Runnable expelled) {
    this.nodeId = nodeId;
    this.self = self;
    this.frames = frames;
    this.settled = settled;
    this.dispatcher = dispatcher;
    this.expelled = expelled;
  }

  /** Judges all rivals that have not been refused yet; true when none is left. */
  boolean resolve(@Nullable Address me, Roster<Address> roster) {
    List<Address> duplicates = roster.duplicates();
    duplicates.forEach(duplicate -> decide(me, roster, duplicate));
    return refused.containsAll(duplicates);
  }

  /** Says again to all rivals what may have been lost. */
  void resend(@Nullable Address me, Roster<Address> roster) {
    refused.clear();
    resolve(me, roster);
  }

  /** Of two with one id only one may judge, or both might stay or both go. */
  private void decide(@Nullable Address me, Roster<Address> roster, Address duplicate) {
    if (me == null || me.compareTo(duplicate) > 0 || refused.contains(duplicate)) {
      return;
    }
    if (roster.seniorTo(duplicate)) {
      refused.add(duplicate);
      frames.send(duplicate, new Frame.Refuse(takenMessage(self.get().membershipAddress())));
    } else {
      giveWay(
          takenMessage(
              roster.infoOf(duplicate).map(NodeInfo::membershipAddress).orElse("another node")));
    }
  }

  /** Somebody says that this node must go. */
  void onRefuse(Address by, String reason, Roster<Address> roster) {
    if (roster.duplicates().contains(by)) {
      giveWay(reason);
    }
  }

  private String takenMessage(String holder) {
    return "node id %s is already taken by %s; choose another quorate.node-id"
        .formatted(nodeId, holder);
  }

  private void giveWay(String reason) {
    if (refusedSelf) {
      return;
    }
    refusedSelf = true;
    boolean startFails = settled.completeExceptionally(new MembershipException(reason));
    if (!startFails) {
      LOG.error("{}: {} {}; leaving the cluster", nodeId, LogCode.DUPLICATE_NODE_ID, reason);
      dispatcher.refused(reason);
      dispatcher.flush();
      expelled.run();
    }
  }
}
