/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * What depends on who leads: the route and events ({@code RoleWatch}), early elections, the
 * periodic tasks of a leader, readiness, and the hand-over at shutdown. A transfer on request is
 * {@code reconfiguration.LeadershipTransfer}. Internal.
 */
@NullMarked
package io.quorate.cluster.impl.leadership;

import org.jspecify.annotations.NullMarked;
