/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.internal.config;

import java.util.List;

/** The keys {@code quorate.health.*}. */
final class HealthKeys {
  private HealthKeys() {}

  static List<KeyDefinition> definitions() {
    return List.of(
        new KeyDefinition(
            "quorate.health.liveness",
            "true or false",
            "true",
            "Whether the node answers as a MicroProfile liveness check. The check stays, and is"
                + " always up, when this is false.",
            "",
            "",
            ConfigValues::flag),
        new KeyDefinition(
            "quorate.health.readiness",
            "true or false",
            "true",
            "Whether the node answers as a MicroProfile readiness check. The check stays, and is"
                + " always up, when this is false.",
            "",
            "",
            ConfigValues::flag),
        new KeyDefinition(
            "quorate.health.startup",
            "true or false",
            "true",
            "Whether the node answers as a MicroProfile startup check. The check stays, and is"
                + " always up, when this is false.",
            "",
            "",
            ConfigValues::flag),
        new KeyDefinition(
            "quorate.health.max-lag",
            "number",
            "10000",
            "Committed entries not yet applied with which a node still counts as caught up.",
            "A node under load is taken out of service.",
            "A node that answers with old state stays in service.",
            ConfigValues.integer(1, 100_000_000)));
  }
}
