/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.internal.config;

import java.time.Duration;
import java.util.List;

/** The keys {@code quorate.membership.*}. */
final class MembershipKeys {
  private MembershipKeys() {}

  static List<KeyDefinition> definitions(AddressParser<?> addresses) {
    return List.of(
        new KeyDefinition(
            "quorate.membership.bind-address",
            "host:port",
            "127.0.0.1:7946",
            "Where membership listens. A port alone, as in :7946, means loopback, or every"
                + " interface where quorate.tls.enabled=true.",
            "",
            "",
            addresses::one),
        new KeyDefinition(
            "quorate.membership.advertised-address",
            "host:port",
            "",
            "The membership address told to others, when it differs from the one bound.",
            "",
            "",
            ConfigValues.optional(addresses::one)),
        new KeyDefinition(
            "quorate.membership.seeds",
            "host:port, comma separated",
            "",
            "Members to look for, whatever quorate.discovery.kind says; retried until they answer.",
            "",
            "",
            addresses::list),
        new KeyDefinition(
            "quorate.membership.suspicion-timeout",
            "duration",
            "3s",
            "How long a silent member is trusted. A closed connection is noticed at once whatever"
                + " this says, unless certificates were replaced within five seconds.",
            "Pauses of a busy machine look like failures.",
            "Hanging members stay in the view for long.",
            ConfigValues.duration(Duration.ofMillis(500), Duration.ofMinutes(10))));
  }
}
