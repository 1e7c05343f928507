/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.bootstrap;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/** What {@link BootstrapProtocol} needs from membership and consensus. */
public interface BootstrapTransport {
  /**
   * A member that is seen, this node included.
   *
   * @param expects its expected count of voters, zero if not set; empty for older versions
   */
  record ObservedNode(
      InitialVoter asVoter, boolean votes, OptionalInt expects, Optional<UUID> clusterId) {}

  /** All that are seen now. */
  List<ObservedNode> seen();

  /** Sends without waiting; what is lost is sent again. */
  void send(String nodeId, BootstrapMessage message);

  /** Opens the log of the cluster with these voters, this node among them. */
  void form(BootstrapProposal proposal);
}
