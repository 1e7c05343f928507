/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** Handlers that are produced, specialized, replaced, qualified or generic. */
@NullMarked
package io.quorate.tck.beans;

import org.jspecify.annotations.NullMarked;
