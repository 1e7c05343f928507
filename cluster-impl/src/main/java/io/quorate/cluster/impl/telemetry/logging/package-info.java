/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** The levels of the product's and its engines' loggers, whatever the application logs with. */
@NullMarked
package io.quorate.cluster.impl.telemetry.logging;

import org.jspecify.annotations.NullMarked;
