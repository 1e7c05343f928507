/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.internal.config;

import java.util.function.Function;

/** The default, documentation and parser of one key; {@code ConfigKey} explains the components. */
public record KeyDefinition(
    String name,
    String type,
    String defaultText,
    String meaning,
    String tooSmall,
    String tooLarge,
    Function<String, ?> parser,
    boolean secret) {
  /** A key whose value may be shown. */
  KeyDefinition(
      String name,
      String type,
      String defaultText,
      String meaning,
      String tooSmall,
      String tooLarge,
      Function<String, ?> parser) {
    this(name, type, defaultText, meaning, tooSmall, tooLarge, parser, false);
  }
}
