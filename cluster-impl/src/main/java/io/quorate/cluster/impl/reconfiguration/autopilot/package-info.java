/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Decides which node to add, promote or remove next, and explains why others wait. Nothing here
 * blocks, owns a thread or changes the cluster: {@code AutopilotRunner} executes the steps.
 */
@NullMarked
package io.quorate.cluster.impl.reconfiguration.autopilot;

import org.jspecify.annotations.NullMarked;
