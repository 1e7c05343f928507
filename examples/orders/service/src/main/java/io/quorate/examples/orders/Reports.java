/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.examples.orders;

import io.quorate.cluster.OnRead;
import io.quorate.cluster.OnWrite;
import java.util.List;

/** The contract of the nightly reports. */
public interface Reports {
  /** Keeps the first report of each day, and returns whether it was this one. */
  @OnWrite("file-report")
  boolean file(Report report);

  @OnRead("reports")
  List<Report> all();
}
