/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.internal.config;

import java.util.List;

/** The keys {@code quorate.management.*}. */
final class ManagementKeys {
  private ManagementKeys() {}

  static List<KeyDefinition> definitions(AddressParser<?> addresses) {
    return List.of(
        new KeyDefinition(
            "quorate.management.enabled",
            "true or false",
            "true",
            "Whether the management port is opened.",
            "",
            "",
            ConfigValues::flag),
        new KeyDefinition(
            "quorate.management.address",
            "host:port",
            "127.0.0.1:17946",
            "Where management listens for HTTP and gRPC. A port alone, as in :17946, means"
                + " loopback, or every interface where quorate.tls.enabled=true.",
            "",
            "",
            addresses::one),
        new KeyDefinition(
            "quorate.management.advertised-address",
            "host:port",
            "",
            "The management address told to others, when it differs from the one bound.",
            "",
            "",
            ConfigValues.optional(addresses::one)),
        new KeyDefinition(
            "quorate.management.max-body-bytes",
            "bytes",
            "2MiB",
            "The largest request body or gRPC message that is read.",
            "Large writes over HTTP and gRPC are refused.",
            "A client can make the node hold much memory.",
            ConfigValues.size(1 << 10, 64 << 20)));
  }
}
