/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.examples.orders;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Sends shipments to a channel, and shows those that this node has received since it started. */
@ApplicationScoped
public class Shipments {
  private final Map<Integer, Shipment> received = new ConcurrentSkipListMap<>();

  @Inject
  @Channel("dispatched")
  Emitter<Shipment> dispatched;

  /** Completes when the message is committed. */
  public CompletionStage<Void> send(Shipment shipment) {
    return dispatched.send(shipment);
  }

  /** Every node gets every message at least once, so this is idempotent. */
  @Incoming("shipments")
  public void receive(Shipment shipment) {
    received.put(shipment.order(), shipment);
  }

  public List<Shipment> received() {
    return List.copyOf(received.values());
  }
}
