/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.management.net;

import io.quorate.cluster.impl.management.HttpRouter;
import io.quorate.cluster.impl.management.ManagementSettings;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * What the requests of a port have in common.
 *
 * @param router answers them
 * @param threads for requests, which may wait
 * @param settings their bounds
 * @param open the connections of HTTP/1.1, and the streams of HTTP/2, that are there now
 */
record HttpService(
    HttpRouter router, Executor threads, ManagementSettings settings, Set<HttpExchanges> open) {

  HttpService(HttpRouter router, Executor threads, ManagementSettings settings) {
    this(router, threads, settings, ConcurrentHashMap.newKeySet());
  }
}
