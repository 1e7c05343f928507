/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.management;

import java.util.Optional;

/**
 * The node id that a change names, unvalidated, for the audit log. Set once the request has been
 * read. Safe for use from any thread.
 */
public final class AuditTarget {
  private volatile String id = "";

  /** Notes whom. */
  public void set(String text) {
    id = text;
  }

  /** The id, if one was named so far. */
  public Optional<String> id() {
    return id.isEmpty() ? Optional.empty() : Optional.of(id);
  }
}
