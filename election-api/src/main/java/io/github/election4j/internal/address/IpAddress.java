/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.address;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * An IP address that was written as a literal. The election logic handles addresses and must not
 * perform I/O, so it uses this class instead of {@code InetAddress}, whose other methods ask DNS.
 */
public final class IpAddress {

  private static final Pattern FOUR_NUMBERS = Pattern.compile("\\d+(?:\\.\\d+){3}");

  private final InetAddress address;

  private IpAddress(InetAddress address) {
    this.address = address;
  }

  /** Returns whether a string has the form of an IPv4 address, even if a number is too large. */
  public static boolean isFourNumbers(String text) {
    return FOUR_NUMBERS.matcher(text).matches();
  }

  /** Accepts only four numbers, although the JDK would read {@code 10.0.1} as {@code 10.0.0.1}. */
  static Optional<IpAddress> parseIpv4(String text) {
    return isFourNumbers(text) ? parse(text) : Optional.empty();
  }

  /**
   * Parses an IPv6 address that has no brackets; empty if it is malformed. The caller must remove
   * the zone, because the JDK would look up that network interface.
   */
  static Optional<IpAddress> parseIpv6(String text) {
    return text.contains(":") ? parse(text) : Optional.empty();
  }

  private static Optional<IpAddress> parse(String text) {
    try {
      return Optional.of(new IpAddress(InetAddress.ofLiteral(text)));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /** Returns 4 or 16 numbers from 0 to 255. An IPv4-mapped IPv6 address has 4. */
  public List<Integer> bytes() {
    byte[] bytes = address.getAddress();
    return IntStream.range(0, bytes.length).mapToObj(i -> Byte.toUnsignedInt(bytes[i])).toList();
  }

  /** Returns the address in its canonical form, which has all eight groups for IPv6. */
  @Override
  public String toString() {
    return address.getHostAddress();
  }
}
