/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.internal.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The keys for the identity, start and shutdown of a node. */
final class NodeKeys {
  private NodeKeys() {}

  static List<KeyDefinition> definitions(
      List<? extends Enum<?>> joinModes, List<? extends Enum<?>> roles) {
    return List.of(
        new KeyDefinition(
            "quorate.enabled",
            "true or false",
            "true",
            "Whether the container starts the application's node. When false nothing is started,"
                + " and what is injected refuses every operation. Read by the CDI extension only.",
            "",
            "",
            ConfigValues::flag),
        new KeyDefinition(
            "quorate.start.await",
            "duration",
            "0s",
            "How long the start of the application waits for its node to take part, which needs a"
                + " leader; then it goes on without. Not at all where the runtime runs nothing"
                + " before the application has started. Read by the CDI extension only.",
            "Early requests find no leader.",
            "Deployment takes long, or is given up by the runtime, while there is no quorum.",
            ConfigValues.duration(Duration.ZERO, Duration.ofMinutes(30))),
        new KeyDefinition(
            "quorate.cluster-name",
            "name",
            "quorate",
            "Nodes of different names never talk to each other.",
            "",
            "",
            ConfigValues::name),
        new KeyDefinition(
            "quorate.node-id",
            "name",
            "",
            "The id of this node, unique in the cluster and kept over restarts. Must be set.",
            "",
            "",
            ConfigValues::name),
        new KeyDefinition(
            "quorate.data-dir",
            "path",
            "",
            "Where log, snapshots and identity are kept. Empty: a temporary directory that is"
                + " removed when the node closes; it leaves the configuration then, as a restarted"
                + " node is a new one.",
            "",
            "",
            ConfigValues.optional(Path::of)),
        new KeyDefinition(
            "quorate.bootstrap",
            "true or false",
            "false",
            "Forms a new cluster of this one node when it has no data and its seeds know of none.",
            "",
            "",
            ConfigValues::flag),
        new KeyDefinition(
            "quorate.bootstrap-expect",
            "number",
            "0",
            "How many nodes without data form a new cluster together; 0 forms none.",
            "A cluster begins with fewer voters than it is meant to have.",
            "No cluster is formed before so many nodes are there.",
            ConfigValues.integer(0, 15)),
        new KeyDefinition(
            "quorate.join",
            "auto or manual",
            "auto",
            "How discovered members come into the Raft configuration; the leader's setting counts.",
            "",
            "",
            ConfigValues.oneOf(joinModes)),
        new KeyDefinition(
            "quorate.role",
            "voter, listener or client",
            "voter",
            "What this node is there for: to vote, to hold the state without a vote, or only to be"
                + " seen.",
            "",
            "",
            ConfigValues.oneOf(roles)),
        new KeyDefinition(
            "quorate.leave-on-shutdown",
            "true or false",
            "false",
            "Whether this node leaves the configuration when it is closed, instead of staying in"
                + " it. One without quorate.data-dir always does.",
            "",
            "",
            ConfigValues::flag),
        new KeyDefinition(
            "quorate.metadata",
            "key=value, comma separated",
            "",
            "What this node tells the others about itself besides its addresses.",
            "",
            "",
            ConfigValues::pairs),
        new KeyDefinition(
            "quorate.shutdown-timeout",
            "duration",
            "3s",
            "How long closing may take to hand over leadership, or to leave, and finish what is in"
                + " flight.",
            "Writes in flight end with an unknown outcome.",
            "The process takes long to stop.",
            ConfigValues.duration(Duration.ZERO, Duration.ofMinutes(5))));
  }
}
