/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Authenticates nodes and clients, and authorizes management calls.
 *
 * <p>{@code Tls} holds and reloads the node's certificates, {@code Access} maps client certificates
 * and bearer tokens to roles, and {@code Audit} logs changes and denials. Internal.
 */
@NullMarked
package io.quorate.cluster.impl.security;

import org.jspecify.annotations.NullMarked;
