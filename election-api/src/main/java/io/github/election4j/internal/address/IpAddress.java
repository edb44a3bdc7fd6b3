/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.address;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An IP address that is parsed and formatted in the same way as an {@code InetAddress}. This record
 * does not use {@code InetAddress}, because the election logic handles addresses and must not
 * depend on classes that perform I/O.
 *
 * @param bytes 4 or 16 numbers from 0 to 255; an IPv4-mapped IPv6 address has 4
 */
public record IpAddress(List<Integer> bytes) {

  private static final Pattern FOUR_NUMBERS = Pattern.compile("\\d+(?:\\.\\d+){3}");
  private static final Pattern GROUP = Pattern.compile("0*\\p{XDigit}{1,4}");
  private static final int MAX_IPV4_LENGTH = 15;
  private static final int IPV6_BYTES = 16;

  /** The prefix of an IPv4-mapped IPv6 address (RFC 4291, section 2.5.5.2). */
  private static final List<Integer> MAPPED = List.of(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff);

  public IpAddress {
    bytes = List.copyOf(bytes);
  }

  /** Returns whether a string has the form of an IPv4 address, even if a number is too large. */
  public static boolean isFourNumbers(String text) {
    return FOUR_NUMBERS.matcher(text).matches();
  }

  static Optional<IpAddress> parseIpv4(String text) {
    if (text.length() > MAX_IPV4_LENGTH || !isFourNumbers(text)) {
      return Optional.empty();
    }
    return Optional.of(Stream.of(text.split("\\.", -1)).map(Integer::valueOf).toList())
        .filter(numbers -> Collections.max(numbers) <= 0xff)
        .map(IpAddress::new);
  }

  /** Parses an IPv6 address that has no brackets and no zone; empty if it is malformed. */
  static Optional<IpAddress> parseIpv6(String text) {
    List<Integer> bytes = new ArrayList<>();
    List<Integer> tail = new ArrayList<>();
    int gap = text.indexOf("::");
    boolean valid =
        gap < 0
            ? addGroups(text, true, bytes) && bytes.size() == IPV6_BYTES
            : addGroups(text.substring(0, gap), false, bytes)
                && addGroups(text.substring(gap + 2), true, tail)
                && bytes.size() + tail.size() < IPV6_BYTES;
    if (!valid) {
      return Optional.empty();
    }
    bytes.addAll(Collections.nCopies(IPV6_BYTES - bytes.size() - tail.size(), 0));
    bytes.addAll(tail);
    boolean mapped = bytes.subList(0, MAPPED.size()).equals(MAPPED);
    return Optional.of(new IpAddress(bytes.subList(mapped ? MAPPED.size() : 0, IPV6_BYTES)));
  }

  /**
   * Parses colon-separated groups that contain no {@code ::}, and appends them to {@code bytes}.
   * Returns false if the groups are malformed.
   */
  private static boolean addGroups(String text, boolean mayEndInIpv4, List<Integer> bytes) {
    String[] words = text.isEmpty() ? new String[0] : text.split(":", -1);
    for (int i = 0; i < words.length; i++) {
      if (!GROUP.matcher(words[i]).matches()) {
        Optional<IpAddress> ipv4 = parseIpv4(words[i]);
        ipv4.ifPresent(end -> bytes.addAll(end.bytes));
        return ipv4.isPresent() && mayEndInIpv4 && i == words.length - 1;
      }
      int group = Integer.parseInt(words[i], 16);
      bytes.addAll(List.of(group >> 8, group & 0xff));
    }
    return true;
  }

  public boolean isIpv6() {
    return bytes.size() == IPV6_BYTES;
  }

  /** Formats the address as {@code InetAddress.getHostAddress()} does. */
  @Override
  public String toString() {
    return isIpv6()
        ? IntStream.range(0, IPV6_BYTES / 2)
            .mapToObj(i -> Integer.toHexString((bytes.get(2 * i) << 8) | bytes.get(2 * i + 1)))
            .collect(Collectors.joining(":"))
        : bytes.stream().map(String::valueOf).collect(Collectors.joining("."));
  }
}
