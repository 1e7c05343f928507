/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.format;

import org.jspecify.annotations.Nullable;

/** Marks a management call that has no payload; compared by identity. */
public final class AbsentPayload {
  /** An empty text or no bytes for operations that take such, and null for all others. */
  public static final byte[] BYTES = {};

  private AbsentPayload() {}

  /** Whether a payload stands for none. */
  @SuppressWarnings("ReferenceEquality") // other empty payloads are meant to be empty
  public static boolean is(@Nullable Object payload) {
    return payload instanceof byte[] bytes && bytes == BYTES;
  }
}
