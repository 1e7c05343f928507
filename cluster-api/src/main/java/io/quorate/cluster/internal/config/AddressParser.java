/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.internal.config;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Parses values that hold one or more addresses.
 *
 * @param <A> the API's type for an address
 */
public final class AddressParser<A> {
  private static final Pattern IPV4 =
      Pattern.compile("((25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(?!$)|$)){4}");

  private final Function<String, A> parse;
  private final Function<A, String> hostOf;

  /** Takes the functions that parse one {@code host:port} and return its host. */
  public AddressParser(Function<String, A> parse, Function<A, String> hostOf) {
    this.parse = parse;
    this.hostOf = hostOf;
  }

  A one(String text) {
    return parse.apply(text);
  }

  List<A> list(String text) {
    return ConfigValues.words(text).stream()
        .map(
            item -> {
              try {
                return one(item);
              } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("\"" + item + "\": " + e.getMessage(), e);
              }
            })
        .toList();
  }

  /** Name servers have to be found without one. */
  List<A> nameServers(String text) {
    List<A> servers = list(text);
    for (A server : servers) {
      if (!isAddress(hostOf.apply(server))) {
        throw new IllegalArgumentException(
            "\"" + server + "\": write an address and not a name, such as 10.0.0.2:53");
      }
    }
    return servers;
  }

  /** What holds a colon is never looked up. */
  private static boolean isAddress(String host) {
    if (host.indexOf(':') < 0) {
      return IPV4.matcher(host).matches();
    }
    try {
      return InetAddress.getByName(host) != null;
    } catch (UnknownHostException e) {
      return false;
    }
  }
}
