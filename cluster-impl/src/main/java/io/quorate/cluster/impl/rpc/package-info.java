/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** Calls between nodes: their kinds, the route to the leader, and refusals. Internal. */
@NullMarked
package io.quorate.cluster.impl.rpc;

import org.jspecify.annotations.NullMarked;
