/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.writes;

import io.quorate.cluster.ClusterException.Code;
import io.quorate.cluster.impl.format.LogFrameWriter;
import io.quorate.cluster.impl.format.OperationKey;
import io.quorate.cluster.impl.format.TraceContext;
import org.jspecify.annotations.Nullable;

/** A command that waits for the next batch. Its outcome comes from the state machine. */
abstract class QueuedCommand {
  final long session;
  final long sequence;
  final OperationKey key;
  final @Nullable String caller;
  final @Nullable TraceContext trace;
  final byte[] payload;

  QueuedCommand(
      long session,
      long sequence,
      OperationKey key,
      @Nullable String caller,
      @Nullable TraceContext trace,
      byte[] payload) {
    this.session = session;
    this.sequence = sequence;
    this.key = key;
    this.caller = caller;
    this.trace = trace;
    this.payload = payload;
  }

  /** All sequences of the session below this one have been answered or given up. */
  abstract long acknowledgedBelow();

  /** Called just before the command is written to a frame; false withdraws it. */
  abstract boolean claim();

  /**
   * The command was not committed, as far as the leader knows.
   *
   * @param maybeAppended whether it may be in a log all the same
   */
  abstract void failed(Code code, String message, boolean maybeAppended);

  final void writeTo(LogFrameWriter frame) {
    frame.command(session, sequence, acknowledgedBelow(), key, caller, trace, payload);
  }
}
