/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** Tests the order service on real runtimes, over HTTP. Nothing imports it. */
@NullMarked
package io.quorate.examples.orders.runtimes;

import org.jspecify.annotations.NullMarked;
