/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Facts about one node at one moment, beyond those of {@link ClusterStatus}.
 *
 * <p>Later releases add facts here, each as a default method, so implementations and test doubles
 * keep compiling. A fact is empty when the implementation does not know it. Immutable.
 */
public interface StatusDetails {
  /** The version of the implementation that this node runs. */
  default Optional<String> version() {
    return Optional.empty();
  }

  /**
   * The feature level of the cluster, as far as this node has applied the log. It rises when all
   * configured nodes support a higher one.
   */
  default OptionalInt featureLevel() {
    return OptionalInt.empty();
  }

  /** The highest feature level that this node supports. */
  default OptionalInt maxFeatureLevel() {
    return OptionalInt.empty();
  }

  /** The free space of the data directory in bytes, as last measured. */
  default OptionalLong diskFreeBytes() {
    return OptionalLong.empty();
  }
}
