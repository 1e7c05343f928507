/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** What time it is, to the log and to most voters. */
@NullMarked
package io.quorate.cluster.impl.writes.clock;

import org.jspecify.annotations.NullMarked;
