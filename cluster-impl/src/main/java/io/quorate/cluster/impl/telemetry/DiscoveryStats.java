/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.telemetry;

/**
 * What can be read off one kind of discovery.
 *
 * @param kind as in {@code quorate.discovery.kind}
 * @param polls looks that have ended, failed ones included
 * @param failures looks that have failed
 * @param addresses addresses known now
 */
public record DiscoveryStats(String kind, long polls, long failures, int addresses) {}
