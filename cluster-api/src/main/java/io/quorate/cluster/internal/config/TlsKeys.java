/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.internal.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The keys {@code quorate.tls.*}. */
final class TlsKeys {
  private TlsKeys() {}

  static List<KeyDefinition> definitions() {
    return List.of(
        new KeyDefinition(
            "quorate.tls.enabled",
            "true or false",
            "false",
            "Protects all three ports with TLS 1.3; nodes show each other certificates.",
            "",
            "",
            ConfigValues::flag),
        new KeyDefinition(
            "quorate.tls.ca",
            "path",
            "",
            "PEM file with the certificates of the authorities that are trusted; read again when it"
                + " changes.",
            "",
            "",
            ConfigValues.optional(Path::of)),
        new KeyDefinition(
            "quorate.tls.cert",
            "path",
            "",
            "PEM file with the certificate of this node, and of those between it and the authority;"
                + " read again when it changes. It names the node: by the URI"
                + " quorate://cluster-name/node-id, or by its DNS name or common name.",
            "",
            "",
            ConfigValues.optional(Path::of)),
        new KeyDefinition(
            "quorate.tls.key",
            "path",
            "",
            "PEM file with the private key of the certificate; read again when it changes.",
            "",
            "",
            ConfigValues.optional(Path::of)),
        new KeyDefinition(
            "quorate.tls.key-password",
            "text",
            "",
            "Opens the private key, where it is encrypted.",
            "",
            "",
            text -> text,
            true),
        new KeyDefinition(
            "quorate.tls.server-name",
            "name",
            "",
            "A DNS name that the certificates of all nodes carry, where each node does not have its"
                + " own: whoever has such a certificate may be any node.",
            "",
            "",
            ConfigValues.optional(text -> text)),
        new KeyDefinition(
            "quorate.tls.require-extended-key-usage",
            "true or false",
            "true",
            "Whether the certificate of a node that joins must show extended key usage for server"
                + " and client, or name cluster and node by URI. Where it is false, clients whose"
                + " certificates show no extended key usage can join as nodes.",
            "",
            "",
            ConfigValues::flag),
        new KeyDefinition(
            "quorate.tls.skip-verify",
            "true or false",
            "false",
            "Takes every certificate for good, so that anybody can act as a node: addresses and"
                + " callers are treated as without TLS. For development only.",
            "",
            "",
            ConfigValues::flag),
        new KeyDefinition(
            "quorate.tls.reload-interval",
            "duration",
            "10s",
            "How often the files are looked at for changes.",
            "Files are looked at all the time.",
            "A replaced certificate is used late.",
            ConfigValues.duration(Duration.ofMillis(100), Duration.ofDays(1))),
        new KeyDefinition(
            "quorate.tls.expiry-warning",
            "duration",
            "14d",
            "How long before the end of its certificate, or of its authority's, a node warns.",
            "An expiring certificate is noticed late.",
            "Warnings come while there is nothing to do.",
            ConfigValues.duration(Duration.ZERO, Duration.ofDays(3650))));
  }
}
