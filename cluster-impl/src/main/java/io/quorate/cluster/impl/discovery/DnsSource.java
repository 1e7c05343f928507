/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.discovery;

import io.quorate.cluster.HostPort;
import io.quorate.cluster.spi.DiscoverySource;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Type;

/** Discovers members from the SRV, A and AAAA records of one name. One thread at a time. */
final class DnsSource implements DiscoverySource {
  private static final Logger LOG = LoggerFactory.getLogger(DnsSource.class);

  private final DnsName name;
  private final int defaultPort;
  private final int ownPort;
  private final DnsLookups lookups;

  /**
   * A source for one name.
   *
   * @param defaultPort the port of addresses that come without one
   * @param ownPort this node's membership port, which others of the same service have too
   */
  DnsSource(DnsName name, int defaultPort, int ownPort, DnsLookups lookups) {
    this.name = name;
    this.defaultPort = defaultPort;
    this.ownPort = ownPort;
    this.lookups = lookups;
  }

  @Override
  public List<HostPort> look() throws DiscoveryException {
    lookups.refreshServers();
    List<HostPort> found = new ArrayList<>();
    boolean service = false;
    if (name.port() == 0) {
      for (Record answer : lookups.records(name.name(), Type.SRV)) {
        if (!isOtherPort((SRVRecord) answer)) {
          service = true;
          found.addAll(members((SRVRecord) answer));
        }
      }
    }
    if (!service && !name.service()) {
      found.addAll(addresses(name.name(), name.port() == 0 ? defaultPort : name.port()));
    }
    if (found.isEmpty()) {
      throw new DiscoveryException(missing(service));
    }
    return found.stream().distinct().toList();
  }

  /** Kubernetes answers SRV of a service's name alone with all the ports that the service has. */
  private boolean isOtherPort(SRVRecord service) {
    Name owner = service.getName();
    boolean kubernetes =
        !name.service()
            && owner.labels() > 3
            && owner.getLabelString(2).equalsIgnoreCase("svc")
            && service.getTarget().subdomain(owner);
    return kubernetes && service.getPort() != defaultPort && service.getPort() != ownPort;
  }

  private List<HostPort> members(SRVRecord service) throws DiscoveryException {
    String target = service.getTarget().toString();
    boolean none = target.equals(".") || service.getPort() == 0; // RFC 2782: decidedly not here
    return none ? List.of() : addresses(target, service.getPort());
  }

  private List<HostPort> addresses(String host, int port) throws DiscoveryException {
    List<HostPort> found = new ArrayList<>();
    for (Record answer : lookups.records(host, Type.A)) {
      found.add(member(((ARecord) answer).getAddress(), port));
    }
    try {
      for (Record answer : lookups.records(host, Type.AAAA)) {
        found.add(member(((AAAARecord) answer).getAddress(), port));
      }
    } catch (DiscoveryException e) {
      if (found.isEmpty()) {
        throw e;
      }
      LOG.debug("{} is taken to have no address of version 6", host, e);
    }
    return found;
  }

  private static HostPort member(InetAddress address, int port) {
    return new HostPort(address.getHostAddress(), port);
  }

  private String missing(boolean service) {
    if (service) {
      return "the targets of SRV " + name + " have no addresses; publish A or AAAA for them";
    }
    String types = name.service() ? "SRV" : name.port() == 0 ? "SRV, A or AAAA" : "A or AAAA";
    return "there is no record %s of %s; publish it, or correct quorate.discovery.dns-names"
        .formatted(types, name.name());
  }
}
