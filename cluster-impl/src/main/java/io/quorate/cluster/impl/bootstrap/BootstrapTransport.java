/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.bootstrap;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/** What founding needs of the rest of the node. */
public interface BootstrapTransport {
  /**
   * A member that is seen, this node included.
   *
   * @param expects with how many it founds a cluster, zero with none; older versions do not tell
   */
  record ObservedNode(
      InitialVoter founder, boolean votes, OptionalInt expects, Optional<UUID> clusterId) {}

  /** All that are seen now. */
  List<ObservedNode> seen();

  /** Sends without waiting; what is lost is sent again. */
  void send(String nodeId, BootstrapMessage message);

  /** Opens the log of the cluster with these voters, this node among them. */
  void form(BootstrapProposal charter);
}
