/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.consensus;

/** The log is well, and this node has not what it takes to read it: handlers, or a version. */
public final class IncompatibleNodeException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  /** With a message that names what the node needs. */
  public IncompatibleNodeException(String message) {
    super(message);
  }
}
