/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import io.github.election4j.internal.address.HostPort;
import io.github.election4j.internal.address.IpAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An address in the form {@code HOST:PORT} or {@code [IPv6]:PORT}. A host name is resolved again
 * for each connect, because a peer may move.
 */
public record Address(String host, int port) {

  private static final Pattern IN_BRACKETS = Pattern.compile("\\[[\\p{XDigit}:.]+(?:%[\\w.-]+)?]");
  private static final Pattern NAME =
      Pattern.compile("(?:\\w(?:[\\w-]*\\w)?\\.)*\\w(?:[\\w-]*\\w)?\\.?");

  private static final String FOUR_NUMBERS = "expected an IPv4 address of four numbers of 0 to 255";
  private static final int MAX_PORT = 65_535;

  /**
   * Returns the rule that a text breaks, or nothing if it is an address that others can connect to.
   * Does no name lookup.
   */
  public static Optional<String> validate(String text) {
    Optional<String> error = validateSyntax(text);
    return error.isPresent() ? error : parse(text).validateReachable();
  }

  private Optional<String> validateReachable() {
    if (port == 0) {
      return Optional.of("expected a port of 1 to " + MAX_PORT);
    }
    // The JDK would read 10.0.1 as 10.0.0.1, and a single number as all four bytes.
    if (hostPort().isNumeric() && !hasIpv4Form(host)) {
      return Optional.of(FOUR_NUMBERS);
    }
    if (host.indexOf(':') < 0 && !NAME.matcher(host).matches()) {
      return Optional.of("expected a host name, such as node-1.example.org");
    }
    return literal().filter(each -> each.getAddress().isAnyLocalAddress()).isPresent()
        ? Optional.of(
            "expected an address that other members can connect to; to listen on %s, set bind to %s"
                .formatted(host, this))
        : Optional.empty();
  }

  private static Optional<String> validateSyntax(String text) {
    Optional<HostPort> parsed =
        HostPort.parse(text)
            .filter(each -> !each.hasBrackets() || IN_BRACKETS.matcher(each.host()).matches());
    if (parsed.isEmpty()) {
      return Optional.of("expected HOST:PORT or [IPV6]:PORT, for example 10.0.0.1:7400");
    }
    HostPort address = parsed.get();
    if (address.portNumber() > MAX_PORT) {
      return Optional.of("expected a port of 1 to " + MAX_PORT);
    }
    if (address.ip().isPresent()) {
      return Optional.empty();
    }
    if (address.hasBrackets()) {
      return Optional.of("expected an IPv6 address between the brackets");
    }
    return hasIpv4Form(address.host()) ? Optional.of(FOUR_NUMBERS) : Optional.empty();
  }

  private static boolean hasIpv4Form(String host) {
    return IpAddress.isFourNumbers(host)
        && Stream.of(host.split("\\.", -1)).allMatch(number -> number.length() <= 3);
  }

  /**
   * Checks only the syntax. Unlike {@link #validate} it accepts addresses that can only be bound,
   * such as {@code 0.0.0.0:0}.
   */
  public static Address parse(String text) {
    Optional<String> error = validateSyntax(text);
    if (error.isPresent()) {
      throw new IllegalArgumentException("address is '%s'; %s".formatted(text, error.get()));
    }
    HostPort address = HostPort.parse(text).orElseThrow();
    return new Address(address.host().replace("[", "").replace("]", ""), address.portNumber());
  }

  /** Like {@link #parse}, for callers that treat a malformed address as an unreachable one. */
  public static Address read(String text) throws IOException {
    try {
      return parse(text);
    } catch (IllegalArgumentException malformed) {
      throw new IOException(malformed.getMessage(), malformed);
    }
  }

  /** The socket address, if the host is an IP address and so needs no lookup. */
  public Optional<InetSocketAddress> literal() {
    HostPort address = hostPort();
    if (!address.hasBrackets() && !hasIpv4Form(host)) {
      return Optional.empty();
    }
    try {
      return Optional.of(new InetSocketAddress(InetAddress.ofLiteral(address.host()), port));
    } catch (IllegalArgumentException unknownZone) {
      return Optional.empty();
    }
  }

  /** Formats a socket address like an {@code Address}. */
  public static String text(InetSocketAddress socketAddress) {
    return new Address(socketAddress.getAddress().getHostAddress(), socketAddress.getPort())
        .toString();
  }

  private HostPort hostPort() {
    return HostPort.of(host, Integer.toString(port));
  }

  @Override
  public String toString() {
    return hostPort().toString();
  }
}
