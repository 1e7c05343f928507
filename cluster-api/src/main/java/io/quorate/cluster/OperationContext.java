/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster;

/**
 * Tells a method which operation was called. Any operation may take it as a parameter; the one
 * named {@value #ANY} needs it.
 *
 * <pre>{@code
 * @OnWrite("*")
 * byte[] write(byte[] payload, WriteContext context) {
 *   return store.apply(context.operation(), payload);
 * }
 *
 * @OnRead("*")
 * byte[] read(byte[] payload, OperationContext context) {
 *   return store.query(context.operation(), payload);
 * }
 * }</pre>
 */
public interface OperationContext {
  /**
   * The name of an operation that takes every name that no handler declares. An application may
   * have one such read, and one such write or leader operation.
   */
  String ANY = "*";

  /** The name that the caller gave, without that of a handler. Every context of a node has it. */
  default String operation() {
    throw new UnsupportedOperationException(getClass().getName() + " names no operation");
  }
}
