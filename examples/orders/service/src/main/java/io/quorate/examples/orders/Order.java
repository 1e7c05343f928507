/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.examples.orders;

/** An order that was placed; ids count from 1. */
public record Order(int id, String item, long cents, State state) {
  /** Only an open order can change its state. */
  public enum State {
    OPEN,
    PAID,
    CANCELLED
  }
}
