/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.management.net;

import java.util.concurrent.Semaphore;

/**
 * Limits concurrent calls of one kind; a call without a permit is refused at once. Safe for use
 * from any thread.
 */
public sealed interface CallPermits permits SharedPermits, PerConnectionPermits {
  /** Takes a permit for a call on a connection, and answers whether one was left. */
  boolean tryAcquire(Object connection);

  /** Gives a permit back that was taken on this connection. */
  void release(Object connection);

  /** Why there is none left, for who is refused. */
  String refusalMessage();

  /** Permits that all connections share. Only for callers that are known: one may take them all. */
  static CallPermits shared(Semaphore permits) {
    return new SharedPermits(permits);
  }

  /** So many permits for each connection, which nobody on another can take. */
  static CallPermits perConnection(int permits) {
    return new PerConnectionPermits(permits);
  }
}
