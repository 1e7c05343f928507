/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.telemetry.logging;

import io.quorate.cluster.spi.LogCode;

/** Tells a port that is taken from an address that this machine does not have. */
public final class BindFailures {
  private BindFailures() {}

  /** The code for what a socket, or the engine's, said when it was bound. */
  public static LogCode code(Throwable failure) {
    return String.valueOf(failure.getMessage()).contains("in use")
        ? LogCode.PORT_IN_USE
        : LogCode.BAD_ADDRESS;
  }
}
