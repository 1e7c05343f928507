/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.membership;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jgroups.Address;
import org.jgroups.MergeView;
import org.jgroups.View;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles views and frames: announcements, messages and leaving. Confined to the event loop unless
 * a method says otherwise. State is published before the listener is notified.
 */
final class MembershipProtocol {
  private static final Logger LOG = LoggerFactory.getLogger(MembershipProtocol.class);

  /** Whether a member is a seed, by its real address or by the one it advertises. */
  @FunctionalInterface
  interface SeedMatcher {
    boolean isSeed(@Nullable InetSocketAddress address, String advertised);
  }

  private final String nodeId;
  private final Supplier<NodeInfo> self;
  private final JGroupsStack stack;
  private final FrameChannel frames;
  private final Announcements announcements;
  private final SeedMatcher seeds;
  private final ListenerDispatcher dispatcher;
  private final Consumer<Runnable> retryLater;
  private final DuplicateIdResolver duplicateIds;
  private final ConnectionRenewal renewal;
  private final CompletableFuture<Void> settled = new CompletableFuture<>();
  private final CompletableFuture<Void> leaveAcked = new CompletableFuture<>();
  private final LongAdder dropped = new LongAdder();
  private final LongAdder views = new LongAdder();
  private volatile RosterSnapshot snapshot = RosterSnapshot.empty(0);
  private volatile boolean seedAnswered;
  private volatile boolean stopped;
  private volatile boolean closed;

  private final Set<Address> awaitingAck = new HashSet<>();
  private @Nullable Roster<Address> roster;
  private long viewId;

  /**
   * Creates the protocol, before any view.
   *
   * @param retryLater runs something on the event loop a moment later
   * @param renewal opens the connections anew
   * @param expelled called when this node must go because its id is taken
   */
  MembershipProtocol(
      String nodeId,
      Supplier<NodeInfo> self,
      JGroupsStack stack,
      FrameChannel frames,
      Announcements announcements,
      SeedMatcher seeds,
      ListenerDispatcher dispatcher,
      Consumer<Runnable> retryLater,
      ConnectionRenewal renewal,
      Runnable expelled) {
    this.nodeId = nodeId;
    this.self = self;
    this.stack = stack;
    this.frames = frames;
    this.announcements = announcements;
    this.seeds = seeds;
    this.dispatcher = dispatcher;
    this.retryLater = retryLater;
    this.renewal = renewal;
    this.duplicateIds =
        new DuplicateIdResolver(nodeId, self, frames, settled, dispatcher, expelled);
  }

  /** Frames may come before the first view. */
  private Roster<Address> roster() {
    Roster<Address> current = roster;
    if (current == null) {
      current = new Roster<>(stack.channel().getAddress(), nodeId, dispatcher);
      roster = current;
    }
    return current;
  }

  void onView(View view) {
    if (stopped) {
      return;
    }
    views.increment();
    Roster<Address> current = roster();
    List<List<Address>> merged =
        view instanceof MergeView merge
            ? merge.getSubgroups().stream().map(View::getMembers).toList()
            : List.of();
    viewId = view.getViewId().getId();
    List<Address> added = current.onView(view.getMembers(), merged);
    // who was cut off one-sidedly still has us in its view but was forgotten by us: tell all
    announce(merged.isEmpty() ? added : current.others());
    publish(current);
  }

  void onFrame(Address from, Frame frame) {
    if (stopped) {
      if (frame instanceof Frame.LeavingNoted) {
        onLeaveAck(from);
      }
      return;
    }
    Roster<Address> current = roster();
    switch (frame) {
      case Frame.Announce announce -> onAnnounce(from, announcements.read(from, announce));
      case Frame.SignedAnnounce announce -> onAnnounce(from, announcements.read(from, announce));
      case Frame.Ask ask -> announce(List.of(from));
      case Frame.Leaving leaving -> {
        current.onLeaving(from);
        frames.send(from, new Frame.LeavingNoted());
      }
      case Frame.LeavingNoted noted -> {} // this node is not leaving
      case Frame.Renewing renewing -> {
        if (current.others().contains(from)) {
          renewal.onRenewing(from);
        }
      }
      case Frame.RenewingNoted noted -> renewal.onAck(from);
      case Frame.Refuse refuse -> duplicateIds.onRefuse(from, refuse.reason(), current);
      case Frame.User user -> {
        if (!current.message(from, user)) {
          dropped.increment();
        }
      }
      case Frame.Heartbeat heartbeat -> {}
      case Frame.Unknown unknown ->
          LOG.debug("{}: skipped {}, from a later version", nodeId, unknown);
    }
    publish(current);
  }

  private void onAnnounce(Address from, Optional<NodeInfo> info) {
    info.ifPresentOrElse(is -> roster().onAnnounce(from, is), () -> roster().onUnverified(from));
  }

  /** Says again, from time to time, what may have been lost around a change of views. */
  void tick() {
    Roster<Address> current = roster;
    if (current == null || stopped) {
      return;
    }
    current.unknown().stream()
        .filter(address -> stack.physicalAddress(address) != null)
        .forEach(address -> frames.send(address, new Frame.Ask()));
    duplicateIds.resend(stack.channel().getAddress(), current);
  }

  /** Who is in the view already may be a seed now. */
  void onSeedsChanged() {
    if (roster != null && !stopped) {
      publish(roster);
    }
  }

  /** Tells all what is new about this node. */
  void reannounce() {
    if (roster != null && !stopped) {
      announce(roster.others());
    }
  }

  /** Opens all connections anew, once the others know. */
  void renew() {
    if (!stopped) {
      renewal.begin(roster == null ? List.of() : roster.others());
    }
  }

  /** A member whose physical address is not known yet gets the announcement a moment later. */
  private void announce(List<Address> to) {
    if (to.isEmpty()) {
      return;
    }
    Frame announcement = announcements.of(stack.channel().getAddress(), self.get());
    List<Address> later = new ArrayList<>();
    for (Address address : to) {
      if (stack.physicalAddress(address) != null) {
        frames.send(address, announcement);
      } else {
        later.add(address);
      }
    }
    later.retainAll(roster().others());
    if (!later.isEmpty() && !stopped) {
      retryLater.accept(() -> announce(later));
    }
  }

  private void publish(Roster<Address> current) {
    Map<String, Address> addresses = current.members();
    Map<String, NodeInfo> infos = new HashMap<>();
    addresses.forEach(
        (id, address) -> current.infoOf(address).ifPresent(info -> infos.put(id, info)));
    snapshot = new RosterSnapshot(viewId, Map.copyOf(infos), addresses, current.claimants());
    // Not before all have said whether they are in a cluster: this node might form another.
    seedAnswered = seedAnswered || (current.awaited().isEmpty() && anySeedIn(current));
    boolean idIsOurs = duplicateIds.resolve(stack.channel().getAddress(), current);
    dispatcher.flush();
    if (views.sum() > 0 && current.awaited().isEmpty() && idIsOurs) {
      settled.complete(null);
    }
  }

  private boolean anySeedIn(Roster<Address> current) {
    return current.others().stream()
        .filter(address -> current.infoOf(address).isPresent())
        .anyMatch(
            address -> {
              InetSocketAddress real = stack.physicalAddress(address);
              String advertised =
                  current.infoOf(address).map(NodeInfo::membershipAddress).orElse("");
              return seeds.isSeed(real, advertised);
            });
  }

  /** Tells all that this node is leaving; nothing is heard after that but their confirmation. */
  void leave() {
    Roster<Address> current = roster;
    if (!stopped && current != null) {
      awaitingAck.addAll(current.others());
      awaitingAck.forEach(to -> frames.send(to, new Frame.Leaving()));
    }
    stopped = true;
    if (awaitingAck.isEmpty()) {
      leaveAcked.complete(null);
    }
  }

  private void onLeaveAck(Address by) {
    awaitingAck.remove(by);
    if (awaitingAck.isEmpty()) {
      leaveAcked.complete(null);
    }
  }

  /** Stops listening and forgets the others. From any thread. */
  void close() {
    stopped = true;
    closed = true;
  }

  /** True when this node no longer takes part. From any thread. */
  boolean isStopped() {
    return stopped;
  }

  /** Completes when this node knows who is in its view, or fails when it must not be. */
  CompletableFuture<Void> settled() {
    return settled;
  }

  /** Completes when all others know that this node leaves. */
  CompletableFuture<Void> leaveAcked() {
    return leaveAcked;
  }

  RosterSnapshot snapshot() {
    RosterSnapshot last = snapshot;
    return closed ? RosterSnapshot.empty(last.viewId()) : last;
  }

  boolean seedAnswered() {
    return seedAnswered;
  }

  long dropped() {
    return dropped.sum();
  }

  long views() {
    return views.sum();
  }
}
