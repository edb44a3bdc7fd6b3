/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.address;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An address in the form {@code HOST:PORT} or {@code [IPV6]:PORT}. The host and the port are kept
 * exactly as written, including brackets and leading zeros, because a replica's id is derived from
 * the written form. The factory methods accept any string without throwing.
 */
public record HostPort(String host, String port) {

  private static final Pattern FORM = Pattern.compile("(?:[\\w.-]+|\\[.+]):\\d{1,5}");
  private static final Pattern NUMERIC = Pattern.compile("[\\d.]+");

  /** Captures an IPv6 address in brackets, its optional zone, and whatever follows the brackets. */
  private static final Pattern BRACKETS = Pattern.compile("\\[([\\p{XDigit}:.]+)(%[^]]*)?](.*)");

  /** Creates an address. An IPv6 host without brackets is enclosed in brackets. */
  public static HostPort of(String host, String port) {
    return new HostPort(
        host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host, port);
  }

  /**
   * Parses an address. Returns empty if the string is not of the form {@code HOST:PORT}; some
   * transports use other address formats.
   */
  public static Optional<HostPort> parse(String text) {
    return FORM.matcher(text).matches() ? split(text) : Optional.empty();
  }

  /**
   * Splits a string at its last colon, without validating the parts. Returns empty if there is no
   * colon or the host is empty.
   */
  public static Optional<HostPort> split(String text) {
    int colon = text.lastIndexOf(':');
    return colon > 0
        ? Optional.of(new HostPort(text.substring(0, colon), text.substring(colon + 1)))
        : Optional.empty();
  }

  /**
   * Returns a canonical form for comparing addresses. The result does not depend on letter case, or
   * on how an IPv6 address is written.
   */
  public static String canonical(String address) {
    String lowerCase = address.toLowerCase(Locale.ROOT);
    Matcher parts = BRACKETS.matcher(lowerCase);
    if (!parts.matches()) {
      return lowerCase;
    }
    return IpAddress.parseIpv6(parts.group(1))
        .map(ip -> ip + lowerCase.substring(parts.end(1)).replace("]", ""))
        .orElse(lowerCase);
  }

  /**
   * Returns the port as a number. Throws {@link NumberFormatException} if the port is malformed,
   * which cannot happen for a result of {@link #parse}.
   */
  public int portNumber() {
    return Integer.parseInt(port);
  }

  public boolean hasBrackets() {
    return host.startsWith("[");
  }

  /**
   * Returns whether the host consists of digits and dots. A numeric host is never a host name, even
   * if it is not a valid IPv4 address.
   */
  public boolean isNumeric() {
    return NUMERIC.matcher(host).matches();
  }

  /**
   * Returns the host as an IP address without the IPv6 zone; empty for a host name or a malformed
   * address.
   */
  public Optional<IpAddress> ip() {
    Matcher parts = BRACKETS.matcher(host);
    return parts.matches() && parts.group(3).isEmpty()
        ? IpAddress.parseIpv6(parts.group(1))
        : IpAddress.parseIpv4(host);
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
