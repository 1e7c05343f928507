/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The data directory of a running node: its identity, its free space, and when a snapshot is due.
 * The layouts of files are in {@code format}; the Raft log and snapshot files belong to {@code
 * consensus}. Internal.
 */
@NullMarked
package io.quorate.cluster.impl.storage;

import org.jspecify.annotations.NullMarked;
