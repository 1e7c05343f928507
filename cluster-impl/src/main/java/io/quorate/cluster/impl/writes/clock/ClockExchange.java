/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.writes.clock;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** Tells the other nodes now and then what this node's clock says. Used by one thread. */
public final class ClockExchange {
  private static final int LOOKS = 5;

  private final VoterClocks clocks;
  private final Consumer<byte[]> broadcast;
  private int looks;

  /** Tells by broadcasting. */
  public ClockExchange(VoterClocks clocks, Consumer<byte[]> broadcast) {
    this.clocks = clocks;
    this.broadcast = broadcast;
  }

  /** To be called once a second. */
  public void look() {
    if (looks++ % LOOKS == 0) {
      broadcast.accept(ByteBuffer.allocate(Long.BYTES).putLong(0, clocks.own()).array());
    }
  }

  /** Somebody is new, and has to know soon. */
  public void joined() {
    looks = 0;
  }

  /** Another node tells the same. */
  public void told(String nodeId, byte[] message) {
    if (message.length == Long.BYTES) {
      clocks.told(nodeId, ByteBuffer.wrap(message).getLong());
    }
  }
}
