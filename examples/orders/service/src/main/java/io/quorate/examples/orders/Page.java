/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.examples.orders;

import java.util.List;

/** A part of a list, and the size of the whole list. */
public record Page<T>(List<T> items, int total) {}
