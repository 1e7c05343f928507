/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.management;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * A condition that is checked at most five times a second, however many ask and however often. Safe
 * for use from any thread.
 */
public final class CachedCheck {
  private static final long MAX_AGE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final BooleanSupplier condition;
  private final LongSupplier nanoTime;
  private final ReentrantLock lock = new ReentrantLock();
  private boolean checked;
  private long checkedAt;
  private boolean held;

  /** A condition that is not checked yet. */
  public CachedCheck(BooleanSupplier condition) {
    this(condition, System::nanoTime);
  }

  CachedCheck(BooleanSupplier condition, LongSupplier nanoTime) {
    this.condition = condition;
    this.nanoTime = nanoTime;
  }

  /** Whether it holds now, or did a moment ago. */
  public boolean holds() {
    lock.lock();
    try {
      long now = nanoTime.getAsLong();
      if (!checked || now - checkedAt >= MAX_AGE_NANOS) {
        held = condition.getAsBoolean();
        checked = true;
        checkedAt = now;
      }
      return held;
    } finally {
      lock.unlock();
    }
  }
}
