/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.bootstrap;

/**
 * One of the first voters.
 *
 * @param nodeId its id
 * @param incarnation its storage
 * @param raftAddress where its log is reached
 */
public record InitialVoter(String nodeId, String incarnation, String raftAddress) {
  /** Wherever it is reached. */
  boolean isSameStorage(InitialVoter other) {
    return nodeId.equals(other.nodeId) && incarnation.equals(other.incarnation);
  }
}
