/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The management services and their HTTP routes: status, health, metrics, membership, operations
 * and topics. Internal; wired by the root package. The HTTP and gRPC transports are in {@code
 * management.net}.
 */
@NullMarked
package io.quorate.cluster.impl.management;

import org.jspecify.annotations.NullMarked;
