/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** Calls through {@code Cluster}: options and reply types. */
@NullMarked
package io.quorate.tck.call;

import org.jspecify.annotations.NullMarked;
