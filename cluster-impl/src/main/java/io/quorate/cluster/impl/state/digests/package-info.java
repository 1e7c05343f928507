/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Detects replicas that have diverged. Nodes compare digests of the outcomes that they have
 * applied, and a node that differs from the majority halts. Start reading at {@code
 * DigestExchange}.
 */
@NullMarked
package io.quorate.cluster.impl.state.digests;

import org.jspecify.annotations.NullMarked;
