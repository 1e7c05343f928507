/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.security;

import java.util.function.Predicate;

/**
 * The nodes already in the Raft configuration. They may keep a certificate that would be refused
 * from a joining node.
 */
public interface ConfiguredPeers {
  /** Nobody is in the cluster yet. */
  ConfiguredPeers NONE =
      new ConfiguredPeers() {
        @Override
        public boolean self() {
          return false;
        }

        @Override
        public boolean known() {
          return true;
        }

        @Override
        public boolean any(Predicate<String> id) {
          return false;
        }

        @Override
        public boolean has(String id, String incarnation) {
          return false;
        }
      };

  /** Whether this node's storage belongs to a cluster. */
  boolean self();

  /** Whether this node knows who votes or listens; one that is about to join does not. */
  boolean known();

  /** Whether a voter or listener that is known has such an id. */
  boolean any(Predicate<String> id);

  /** Whether this one is known, with the storage that it had. */
  boolean has(String id, String incarnation);
}
