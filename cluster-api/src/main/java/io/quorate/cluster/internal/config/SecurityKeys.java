/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.internal.config;

import java.nio.file.Path;
import java.util.List;

/** The keys {@code quorate.security.*}. */
final class SecurityKeys {
  private SecurityKeys() {}

  static List<KeyDefinition> definitions() {
    return List.of(
        new KeyDefinition(
            "quorate.security.allow-insecure",
            "true or false",
            "false",
            "Allows listening beyond loopback without TLS, or with quorate.tls.skip-verify=true.",
            "",
            "",
            ConfigValues::flag),
        new KeyDefinition(
            "quorate.security.viewers",
            "list of patterns",
            "",
            "Certificates that may read: patterns of their common name and alternative names, * for"
                + " any characters.",
            "",
            "",
            ConfigValues::list),
        new KeyDefinition(
            "quorate.security.writers",
            "list of patterns",
            "",
            "Certificates that may also write, publish, subscribe and acknowledge.",
            "",
            "",
            ConfigValues::list),
        new KeyDefinition(
            "quorate.security.operators",
            "list of patterns",
            "",
            "Certificates that may also change the configuration, hand over leadership and take"
                + " backups.",
            "",
            "",
            ConfigValues::list),
        new KeyDefinition(
            "quorate.security.tokens-file",
            "path",
            "",
            "File with bearer tokens, one a line: name, roles (viewer, writer, operator; comma"
                + " separated), token or sha256: and its digest in hexadecimal digits; read again"
                + " when it changes.",
            "",
            "",
            ConfigValues.optional(Path::of)),
        new KeyDefinition(
            "quorate.security.anonymous-read",
            "true or false",
            "false",
            "Lets callers without credentials read, where credentials are asked for.",
            "",
            "",
            ConfigValues::flag));
  }
}
