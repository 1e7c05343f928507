/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The timestamps of log entries: never decreasing, and taken from the majority of the voters'
 * clocks so that one wrong clock does no harm.
 */
@NullMarked
package io.quorate.cluster.impl.writes.clock;

import org.jspecify.annotations.NullMarked;
