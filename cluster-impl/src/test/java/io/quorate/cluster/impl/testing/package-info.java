/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** Fixtures that the tests of several packages share. Any test may import them. */
package io.quorate.cluster.impl.testing;
