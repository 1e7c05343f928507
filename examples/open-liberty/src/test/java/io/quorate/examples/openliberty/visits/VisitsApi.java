/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.examples.openliberty.visits;

import io.quorate.cluster.OnRead;
import io.quorate.cluster.OnWrite;
import java.util.concurrent.CompletionStage;

/** A contract with one call that waits and one that does not. */
public interface VisitsApi {
  /** A payload that is encoded as JSON. */
  record Visit(String name) {}

  @OnWrite("add")
  CompletionStage<Integer> add(Visit visit);

  @OnRead("count")
  int count();
}
