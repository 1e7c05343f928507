/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.discovery;

/**
 * Counters of one kind of discovery.
 *
 * @param kind as in {@code quorate.discovery.kind}
 * @param polls polls that have ended, failed ones included
 * @param failures polls that have failed
 * @param addresses addresses it knows now
 */
public record SourceStats(String kind, long polls, long failures, int addresses) {
  SourceStats plus(SourceStats other) {
    return new SourceStats(
        kind, polls + other.polls, failures + other.failures, addresses + other.addresses);
  }
}
