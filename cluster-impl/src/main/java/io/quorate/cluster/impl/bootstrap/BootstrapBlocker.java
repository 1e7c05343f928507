/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.bootstrap;

/**
 * Why a node does not form a cluster yet.
 *
 * @param text the reason, and the way out
 * @param expires whether it stops blocking once it has lasted for {@link BootstrapDelay#ABSENT};
 *     otherwise it holds until it is mended
 */
public record BootstrapBlocker(String text, boolean expires) {}
