/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.internal.config;

import java.time.Duration;
import java.util.List;

/** The keys {@code quorate.discovery.*}. */
final class DiscoveryKeys {
  private DiscoveryKeys() {}

  static List<KeyDefinition> definitions(AddressParser<?> addresses) {
    return List.of(
        new KeyDefinition(
            "quorate.discovery.kind",
            "static, dns, file, env, kubernetes, kubernetes-api or one of your own, comma"
                + " separated",
            "static",
            "How members are found: static is quorate.membership.seeds alone; what several kinds"
                + " find is taken together. The seeds are looked for whatever this says.",
            "",
            "",
            ConfigValues::kinds),
        new KeyDefinition(
            "quorate.discovery.refresh",
            "duration",
            "10s",
            "How often the list of members is made anew; after a failure sooner. DNS records are"
                + " not asked for again before their time to live has passed, or five minutes.",
            "Name servers are asked for little.",
            "A corrected list is noticed late.",
            ConfigValues.duration(Duration.ofMillis(100), Duration.ofHours(1))),
        new KeyDefinition(
            "quorate.discovery.timeout",
            "duration",
            "3s",
            "How long one look may take; then it counts as failed. The start of a node waits this"
                + " long for the first.",
            "A slow name server counts as none.",
            "A node starts late when its name server is down.",
            ConfigValues.duration(Duration.ofMillis(50), Duration.ofMinutes(1))),
        new KeyDefinition(
            "quorate.discovery.dns-names",
            "name or name:port, comma separated",
            "",
            "Names for kind dns. With a port: A and AAAA. Beginning with _"
                + " (_quorate._tcp.example.org): SRV, which has the port. Otherwise SRV, or A and"
                + " AAAA with quorate.discovery.dns-port where there is none.",
            "",
            "",
            ConfigValues::dnsNames),
        new KeyDefinition(
            "quorate.discovery.dns-port",
            "number",
            "7946",
            "The membership port of addresses that come without one: A and AAAA records.",
            "",
            "",
            ConfigValues.integer(1, 65_535)),
        new KeyDefinition(
            "quorate.discovery.dns-servers",
            "host:port, comma separated",
            "",
            "Name servers to ask, by address; the system's when empty.",
            "",
            "",
            addresses::nameServers),
        new KeyDefinition(
            "quorate.discovery.file-path",
            "path",
            "",
            "The file that kind file reads, or a pattern of file names (/etc/quorate/*.members):"
                + " host:port, one per line or comma separated; # begins a comment.",
            "",
            "",
            text -> text),
        new KeyDefinition(
            "quorate.discovery.file-env",
            "name",
            "",
            "The environment variable that kinds file and env read, written like the file. Where it"
                + " is set, it wins over the file.",
            "",
            "",
            ConfigValues::variable),
        new KeyDefinition(
            "quorate.discovery.kubernetes-service",
            "name or name.namespace",
            "",
            "The service for kinds kubernetes, where it must be headless and publish addresses that"
                + " are not ready, and kubernetes-api; without a namespace, that of this pod.",
            "",
            "",
            ConfigValues::service),
        new KeyDefinition(
            "quorate.discovery.kubernetes-port-name",
            "name",
            "",
            "The name of the membership port in that service, to take its number from there;"
                + " quorate.discovery.dns-port when empty.",
            "",
            "",
            ConfigValues::portName),
        new KeyDefinition(
            "quorate.discovery.kubernetes-domain",
            "name",
            "cluster.local",
            "The domain of the Kubernetes cluster.",
            "",
            "",
            ConfigValues::domain),
        new KeyDefinition(
            "quorate.discovery.options",
            "key=value, comma separated",
            "",
            "What a kind of your own is told; the keys are its own.",
            "",
            "",
            ConfigValues::pairs));
  }
}
