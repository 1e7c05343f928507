/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.bootstrap;

import java.util.Optional;

/**
 * The one charter that this node has accepted, kept durably; nothing else is promised to anyone.
 */
public interface ProposalStore {
  /** What was accepted and not withdrawn. */
  Optional<BootstrapProposal> accepted();

  /** Keeps a charter; returns when it would survive a crash. */
  void accept(BootstrapProposal charter);

  /** Drops the charter; returns when a crash would not bring it back. */
  void withdraw();
}
