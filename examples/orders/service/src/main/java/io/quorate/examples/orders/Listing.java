/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.examples.orders;

import io.quorate.cluster.OnRead;
import jakarta.validation.constraints.PositiveOrZero;

/** A list that is read page by page. */
public interface Listing<T> {
  @OnRead("page")
  Page<T> page(@PositiveOrZero int offset);
}
