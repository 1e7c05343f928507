/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl;

import io.quorate.cluster.Cluster;
import io.quorate.cluster.impl.topics.TopicLimits;
import io.quorate.cluster.impl.topics.delivery.DurableSubscribers;

/** Gives tests in other packages access to what is package-private here. */
public final class NodeInternals {

  private NodeInternals() {}

  /** The topic limits that a node has applied. */
  public static TopicLimits topicLimits(Cluster node) {
    return ((Node) node).topicLimits();
  }

  /** A node's service for subscribers outside the cluster. */
  public static DurableSubscribers durableSubscribers(Cluster node) {
    return ((Node) node).durableSubscribers();
  }
}
