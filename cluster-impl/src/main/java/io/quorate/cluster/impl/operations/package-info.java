/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The calls of the application. {@code Operations} checks and encodes a write, a read or a call on
 * the leader, and passes it to {@code writes.WriteClient}, {@code Reads} or {@code LeaderCalls};
 * {@code Publisher} does the same for messages. Internal.
 */
@NullMarked
package io.quorate.cluster.impl.operations;

import org.jspecify.annotations.NullMarked;
