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
 * An address in the form {@code HOST:PORT} or {@code [IPV6]:PORT}. Both parts keep their spelling,
 * including brackets and leading zeros, because the id of a replica is derived from that text. The
 * factories accept any text.
 */
public record HostPort(String host, String port) {

  private static final Pattern FORM = Pattern.compile("(?:[\\w.-]+|\\[.+]):\\d{1,5}");
  private static final Pattern NUMERIC = Pattern.compile("[\\d.]+");

  /** An IPv6 address, its optional zone, and the text after the bracket. */
  private static final Pattern BRACKETS = Pattern.compile("\\[([\\p{XDigit}:.]+)(%[^]]*)?](.*)");

  /** Adds brackets to an IPv6 host that has none. */
  public static HostPort of(String host, String port) {
    return new HostPort(
        host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host, port);
  }

  /** Empty if the text has another form, as the address of another transport may. */
  public static Optional<HostPort> parse(String text) {
    return FORM.matcher(text).matches() ? split(text) : Optional.empty();
  }

  /** Splits at the last colon, and checks neither part. Empty if no host precedes a colon. */
  public static Optional<HostPort> split(String text) {
    int colon = text.lastIndexOf(':');
    return colon > 0
        ? Optional.of(new HostPort(text.substring(0, colon), text.substring(colon + 1)))
        : Optional.empty();
  }

  /** A text for comparisons, which ignores case and the spelling of an IPv6 address. */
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

  /** Throws a {@link NumberFormatException} for a malformed port, which {@link #parse} excludes. */
  public int portNumber() {
    return Integer.parseInt(port);
  }

  public boolean hasBrackets() {
    return host.startsWith("[");
  }

  /** Whether the host has only digits and dots, so that it is no name even if it is malformed. */
  public boolean isNumeric() {
    return NUMERIC.matcher(host).matches();
  }

  /** The host as an IP address without its zone; empty for a name or a malformed address. */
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
