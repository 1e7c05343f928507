/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.examples.orders;

import java.time.LocalDate;

/** The revenue so far, as the node that led saw it at the start of a day (UTC). */
public record Report(LocalDate day, long revenue, String node) {}
