/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Assertions about the text of error messages. */
public final class MessageAssertions {

  private MessageAssertions() {}

  public static void assertContains(String message, String... parts) {
    for (String part : parts) {
      assertTrue(message.contains(part), () -> "\"" + part + "\" is not in: " + message);
    }
  }
}
