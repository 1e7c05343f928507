/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The defaults, documentation and parsers of the configuration keys. Internal: the module does not
 * export this package, and it imports nothing from the API.
 *
 * <p>To add a key, define it in its group, such as {@code RaftKeys}, and add a constant to {@code
 * ConfigKeys}.
 */
@NullMarked
package io.quorate.cluster.internal.config;

import org.jspecify.annotations.NullMarked;
