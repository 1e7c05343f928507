/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.bootstrap;

import java.util.Optional;

/** Durable storage for the one proposal that this node has accepted. */
public interface ProposalStore {
  /** What was accepted and not withdrawn. */
  Optional<BootstrapProposal> accepted();

  /** Keeps a proposal; returns when it would survive a crash. */
  void accept(BootstrapProposal proposal);

  /** Drops the proposal; returns when a crash would not bring it back. */
  void withdraw();
}
