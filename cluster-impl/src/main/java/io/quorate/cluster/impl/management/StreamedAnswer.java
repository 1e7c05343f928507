/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.management;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;

/** An answer that is sent while it is made. */
public sealed interface StreamedAnswer extends Answer, AutoCloseable
    permits EventStream, BackupDownload {
  /** What it is. */
  String contentType();

  /** Headers beside it. */
  default Map<String, String> headers() {
    return Map.of();
  }

  /** Whether it comes to an end by itself, so that its client must take it in time. */
  boolean isBounded();

  /**
   * Sends all of it; blocks while the client is slow.
   *
   * @throws IOException when the client has left
   */
  void send(OutputStream out) throws IOException, InterruptedException;

  /** Ends it; one that is not bounded may be ended from any thread, and twice. */
  @Override
  void close();
}
