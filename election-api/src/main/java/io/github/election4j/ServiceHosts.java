/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the ids of the hosts behind the DNS name of a service. Thread-safe. */
final class ServiceHosts {

  /** Performs forward and reverse DNS lookups. */
  interface NameService {

    List<InetAddress> addressesOf(String host) throws UnknownHostException;

    /** Returns the reverse DNS name of an address, or the address as a string if it has no name. */
    String nameOf(InetAddress address) throws UnknownHostException;
  }

  private final String service;
  private final NameService names;

  /**
   * The previous result of {@link #ids()}. These ids are tried again, so that a host remains a
   * member even if its reverse lookup alternates between several names.
   */
  private volatile List<String> known = List.of();

  ServiceHosts(String service, NameService names) {
    this.service = service;
    this.names = names;
  }

  /** Returns the ids of the hosts. Blocks during the DNS lookups. */
  List<String> ids() throws UnknownHostException {
    List<InetAddress> addresses = names.addressesOf(service);
    List<String> ids = new ArrayList<>();
    Map<InetAddress, String> unidentified = new LinkedHashMap<>();
    for (InetAddress address : addresses) {
      String name = withoutZone(names.nameOf(address));
      if (!name.equals(text(address)) && addressesOf(firstLabel(name)).contains(address)) {
        ids.add(firstLabel(name));
      } else {
        unidentified.put(address, name);
      }
    }
    if (!unidentified.isEmpty()) {
      for (String id : candidates(ids, addresses.size())) {
        if (!unidentified.isEmpty() && unidentified.keySet().removeAll(addressesOf(id))) {
          ids.add(id);
        }
      }
    }
    for (Map.Entry<InetAddress, String> host : unidentified.entrySet()) {
      Optional<String> fault = fault(text(host.getKey()), host.getValue(), ids.isEmpty());
      if (fault.isPresent()) {
        throw new UnknownHostException(fault.get());
      }
    }
    known = List.copyOf(ids);
    return ids;
  }

  /**
   * Returns the ids to try by forward lookup for the addresses that a reverse lookup did not
   * identify: the previous ids, and ids that are numbered from 0 like the pods of a StatefulSet.
   */
  private Set<String> candidates(List<String> found, int hosts) {
    Set<String> candidates = new LinkedHashSet<>(known);
    Set<String> prefixes = new LinkedHashSet<>();
    found.stream()
        .filter(id -> id.matches(".*-\\d+"))
        .forEach(id -> prefixes.add(id.substring(0, id.lastIndexOf('-'))));
    prefixes.add(firstLabel(service));
    for (String prefix : prefixes) {
      for (int number = 0; number <= hosts; number++) {
        candidates.add(prefix + "-" + number);
      }
    }
    found.forEach(candidates::remove);
    return candidates;
  }

  /**
   * Returns the error for an unidentified address, or empty if the address may be skipped. The
   * address is not skipped if it has no reverse DNS name, or has a name within this service. In
   * those cases the cause may be a failing name server, which must not lead to members being
   * removed from the cluster.
   */
  private Optional<String> fault(String address, String name, boolean noneFound) {
    if (name.equals(address)) {
      return Optional.of(
          "%s has no reverse DNS name; expected one such as member-0.%s"
              .formatted(address, service));
    }
    String expected = firstLabel(name) + "." + service;
    boolean ofService =
        (name + ".")
            .toLowerCase(Locale.ROOT)
            .startsWith(expected.replaceFirst("\\.?$", ".").toLowerCase(Locale.ROOT));
    return ofService || noneFound
        ? Optional.of(
            "the reverse DNS name of %s is %s, but %s does not resolve to that address"
                .formatted(address, name, expected))
        : Optional.empty();
  }

  private List<InetAddress> addressesOf(String id) {
    try {
      return names.addressesOf(id + "." + service);
    } catch (UnknownHostException unknown) {
      return List.of();
    }
  }

  private static String firstLabel(String name) {
    int dot = name.indexOf('.');
    return dot < 0 ? name : name.substring(0, dot);
  }

  private static String text(InetAddress address) {
    return withoutZone(address.getHostAddress());
  }

  static String withoutZone(String text) {
    int zone = text.indexOf('%');
    return zone < 0 ? text : text.substring(0, zone);
  }
}
