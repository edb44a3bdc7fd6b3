/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.members;

import io.github.election4j.core.replicas.facts.Contact;
import io.github.election4j.core.replicas.facts.Report;
import io.github.election4j.core.replicas.facts.ReportDetails;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where a replica runs, as a path from its zone down to its host: the zone, the kind of address,
 * and the bits of an IP address. Nodes, racks and subnets have ranges of addresses, so replicas
 * with a long common path are likely to fail together. Host names say only whether they are equal.
 */
public record Location(List<Integer> path) {

  private static final int NO_ZONE = 0;
  private static final int NAME = 0;
  private static final int IPV4 = 4;
  private static final int IPV6 = 6;

  /** The length of the path before the bits. */
  private static final int HEAD = 2;

  private static final Pattern IPV4_HOST = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
  private static final Pattern IPV6_HOST =
      Pattern.compile("\\[((?:[0-9a-f]{0,4}:){2,7}[0-9a-f]{0,4})(%.*)?]");

  public static Location of(Contact contact) {
    return of(
        contact.address(),
        contact.report().flatMap(Report::details).map(ReportDetails::zone).orElse(NO_ZONE));
  }

  public static Location of(String address, int zone) {
    String host = address.toLowerCase(Locale.ROOT).replaceFirst(":\\d+$", "");
    Matcher ipv6 = IPV6_HOST.matcher(host);
    List<Integer> path = new ArrayList<>(List.of(zone));
    if (IPV4_HOST.matcher(host).matches()) {
      path.add(IPV4);
      Stream.of(host.split("\\.", -1)).forEach(octet -> addBits(Integer.parseInt(octet), 8, path));
    } else if (ipv6.matches()) {
      path.add(IPV6);
      groupsOf(ipv6.group(1))
          .forEach(group -> addBits(Integer.parseInt("0" + group, 16), 16, path));
    } else {
      path.addAll(List.of(NAME, host.hashCode()));
    }
    return new Location(List.copyOf(path));
  }

  /** An empty group counts as 0, so {@code ::} needs only the missing colons. */
  private static List<String> groupsOf(String literal) {
    int missing = 8 - literal.split(":", -1).length;
    return List.of(literal.replaceFirst("::", ":".repeat(2 + missing)).split(":", -1));
  }

  private static void addBits(int value, int count, List<Integer> path) {
    for (int bit = count - 1; bit >= 0; bit--) {
      path.add((value >> bit) & 1);
    }
  }

  /** The length of the common path. */
  public int sharedWith(Location other) {
    int length = 0;
    while (length < Math.min(path.size(), other.path.size())
        && path.get(length).equals(other.path.get(length))) {
      length++;
    }
    return length;
  }

  public boolean hasZone() {
    return path.getFirst() != NO_ZONE;
  }

  /** For warnings: the zone, or else the range of a typical node, which is a /24 or a /64. */
  public List<Integer> failureDomain() {
    int bits = path.get(1) == IPV4 ? 24 : 64;
    return path.subList(0, hasZone() ? 1 : Math.min(path.size(), HEAD + bits));
  }
}
