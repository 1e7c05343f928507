/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.examples.orders;

/** The order does not exist, or is already paid or cancelled. */
public class NotOpenException extends Exception {
  private static final long serialVersionUID = 1;

  public NotOpenException(String message) {
    super(message);
  }
}
