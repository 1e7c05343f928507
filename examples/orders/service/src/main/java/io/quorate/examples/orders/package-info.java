/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** An order service for any MicroProfile runtime. Nothing imports it. */
@NullMarked
package io.quorate.examples.orders;

import org.jspecify.annotations.NullMarked;
