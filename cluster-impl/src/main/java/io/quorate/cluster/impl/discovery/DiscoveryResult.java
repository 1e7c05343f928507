/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.discovery;

import java.net.InetSocketAddress;
import java.util.Set;

/**
 * The merged result of all discovery sources.
 *
 * @param addresses where members may be
 * @param names the same as it was written, {@code host:port}
 * @param definite whether there is nobody else: the list is fixed, and all its names are known
 */
public record DiscoveryResult(
    Set<InetSocketAddress> addresses, Set<String> names, boolean definite) {
  /** Copies both. */
  public DiscoveryResult {
    addresses = Set.copyOf(addresses);
    names = Set.copyOf(names);
  }
}
