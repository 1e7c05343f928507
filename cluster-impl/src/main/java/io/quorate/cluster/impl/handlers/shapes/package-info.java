/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * What payloads and replies look like in JSON, so that no node reads what others wrote as something
 * else.
 */
@NullMarked
package io.quorate.cluster.impl.handlers.shapes;

import org.jspecify.annotations.NullMarked;
