/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reduces the spellings of an address to one, for comparisons. It reads and writes IPv6 literals as
 * {@code InetAddress} does, without that class: the election's rules call it, and must reach no
 * I/O.
 */
final class Addresses {

  /** An IPv6 literal, its optional zone, and the rest. */
  private static final Pattern IPV6 = Pattern.compile("\\[([0-9a-f:.]+)(%[^]]*)?](.*)");

  private static final Pattern GROUP = Pattern.compile("0*[0-9a-f]{1,4}");
  private static final Pattern IPV4 =
      Pattern.compile("(?=.{7,15}$)(\\d+)\\.(\\d+)\\.(\\d+)\\.(\\d+)");
  private static final int GROUPS = 8;

  /** The groups before an IPv4 address that is mapped to IPv6 (RFC 4291, section 2.5.5.2). */
  private static final List<Integer> MAPPED = List.of(0, 0, 0, 0, 0, 0xffff);

  private Addresses() {}

  static String canonical(String address) {
    String lowerCase = address.toLowerCase(Locale.ROOT);
    Matcher parts = IPV6.matcher(lowerCase);
    if (!parts.matches()) {
      return lowerCase;
    }
    return parse(parts.group(1))
        .map(groups -> format(groups) + lowerCase.substring(parts.end(1)).replace("]", ""))
        .orElse(lowerCase);
  }

  /** The eight groups of a literal; empty if it is malformed. */
  private static Optional<List<Integer>> parse(String literal) {
    List<Integer> groups = new ArrayList<>();
    int gap = literal.indexOf("::");
    if (gap < 0) {
      return addGroups(literal, true, groups) && groups.size() == GROUPS
          ? Optional.of(groups)
          : Optional.empty();
    }
    List<Integer> tail = new ArrayList<>();
    if (!addGroups(literal.substring(0, gap), false, groups)
        || !addGroups(literal.substring(gap + 2), true, tail)
        || groups.size() + tail.size() >= GROUPS) {
      return Optional.empty();
    }
    groups.addAll(Collections.nCopies(GROUPS - groups.size() - tail.size(), 0));
    groups.addAll(tail);
    return Optional.of(groups);
  }

  /** Adds the groups of a text without {@code ::}, and returns false if it is malformed. */
  private static boolean addGroups(String text, boolean mayEndInIpv4, List<Integer> groups) {
    String[] words = text.isEmpty() ? new String[0] : text.split(":", -1);
    for (int i = 0; i < words.length; i++) {
      if (!GROUP.matcher(words[i]).matches()) {
        return mayEndInIpv4 && i == words.length - 1 && addIpv4(words[i], groups);
      }
      groups.add(Integer.parseInt(words[i], 16));
    }
    return true;
  }

  private static boolean addIpv4(String text, List<Integer> groups) {
    Matcher octets = IPV4.matcher(text);
    if (!octets.matches()) {
      return false;
    }
    for (int i = 1; i <= octets.groupCount(); i += 2) {
      int high = Integer.parseInt(octets.group(i));
      int low = Integer.parseInt(octets.group(i + 1));
      if (high > 0xff || low > 0xff) {
        return false;
      }
      groups.add((high << 8) | low);
    }
    return true;
  }

  private static String format(List<Integer> groups) {
    return groups.subList(0, MAPPED.size()).equals(MAPPED)
        ? groups.stream()
            .skip(MAPPED.size())
            .map(group -> (group >> 8) + "." + (group & 0xff))
            .collect(Collectors.joining("."))
        : groups.stream().map(Integer::toHexString).collect(Collectors.joining(":"));
  }
}
