/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.testkit.Await;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The parsing and resolution of addresses")
class AddressTest {

  private static List<InetSocketAddress> resolve(String text) throws Exception {
    return NioPlatform.DEFAULT
        .resolver()
        .resolve(Address.parse(text), Deadline.after(Clock.SYSTEM, Await.TIMEOUT));
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "127.0.0.1:7400",
        "255.255.255.255:65535",
        "localhost:1",
        "node-1.example.org:7400",
        "under_score:7400",
        "[::1]:7400",
        "[2001:db8::10.0.0.1]:7400",
        "[fe80::1%eth0]:7400"
      })
  @DisplayName("A valid HOST:PORT address is accepted, and toString() returns the original string")
  void acceptsHostAndPort(String text) {
    assertEquals(Optional.empty(), Address.validate(text));
    assertEquals(text, Address.parse(text).toString());
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "",
        "localhost",
        ":7400",
        "localhost:",
        "localhost:port",
        "localhost:65536",
        "localhost:123456",
        "localhost:-1",
        "256.0.0.1:7400",
        "::1:7400",
        "[::1]",
        "[::1:7400",
        "[1:2]:7400",
        "[127.0.0.1]:7400",
        "[:::1]:7400",
        "a b:7400",
        "http://localhost:7400",
        "localhost:7400/path"
      })
  @DisplayName("A malformed address is rejected with a message that states what was expected")
  void rejectsOtherForms(String text) {
    Optional<String> fault = Address.validate(text);
    assertTrue(fault.orElse("").startsWith("expected "), fault.toString());
    IllegalArgumentException refused =
        assertThrows(IllegalArgumentException.class, () -> Address.parse(text));
    assertFalse(refused.getMessage().isBlank());
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "0.0.0.0:7400",
        "[::]:7400",
        "10.0.1:7400",
        "2130706433:7400",
        "127.0.0.1.1:7400",
        "-:7400",
        "..:7400"
      })
  @DisplayName(
      "An address that other members cannot connect to is valid as a bind address, but not as a"
          + " member's address")
  void unreachableAddressCanOnlyBeBound(String text) {
    String fault = Address.validate(text).orElse("none");
    assertTrue(fault.startsWith("expected "), fault);
    assertEquals(text, Address.parse(text).toString());
  }

  @Test
  @DisplayName("An address with an IP literal resolves to exactly that IP address")
  void literalResolvesToItself() throws Exception {
    assertEquals("[/10.1.2.3:7400]", resolve("10.1.2.3:7400").toString());
    assertEquals("[/[0:0:0:0:0:0:0:1]:7400]", resolve("[::1]:7400").toString());
  }

  @Test
  @DisplayName("An IPv6 literal keeps its numeric zone")
  void literalKeepsZone() {
    InetSocketAddress found = Address.parse("[fe80::1%7]:7400").literal().orElseThrow();
    assertEquals("[fe80:0:0:0:0:0:0:1%7]:7400", Address.text(found));
  }

  @Test
  @DisplayName("An IPv6 literal may name a network interface as its zone, if that has IPv6")
  void literalKeepsNamedZone() throws Exception {
    NetworkInterface loopback = NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress());
    boolean hasIpv6 = loopback.inetAddresses().anyMatch(Inet6Address.class::isInstance);
    String zone = "%" + loopback.getName();
    assertEquals(
        hasIpv6 ? Optional.of("[0:0:0:0:0:0:0:1" + zone + "]:7400") : Optional.empty(),
        Address.parse("[::1" + zone + "]:7400").literal().map(Address::text));
  }

  @Test
  @DisplayName("An IPv6 literal with an unknown zone is valid, because another machine may have it")
  void unknownZone() {
    String text = "[fe80::1%no-such-zone]:7400";
    assertEquals(Optional.empty(), Address.validate(text));
    assertEquals(Optional.empty(), Address.parse(text).literal());
  }

  @Test
  @DisplayName("An address with the host name localhost resolves to one or more loopback addresses")
  void nameResolvesToAllItsAddresses() throws Exception {
    List<InetSocketAddress> found = resolve("localhost:7400");
    assertTrue(found.stream().allMatch(each -> each.getAddress().isLoopbackAddress()));
    assertFalse(found.isEmpty());
  }

  @Test
  @DisplayName(
      "Resolving an unknown host throws an UnknownHostException that contains the host name")
  void unknownNameIsInTheMessage() {
    // The JDK rejects a malformed IPv6 literal without asking a name server.
    Address address = new Address("[no-such-host]", 7400);
    Deadline deadline = Deadline.after(Clock.SYSTEM, Await.TIMEOUT);
    UnknownHostException unknown =
        assertThrows(
            UnknownHostException.class,
            () -> NioPlatform.DEFAULT.resolver().resolve(address, deadline));
    assertTrue(unknown.getMessage().contains("no-such-host"), unknown.getMessage());
  }

  @Test
  @DisplayName("An address with port 0 is valid as a bind address, but not as a member's address")
  void portZeroCanOnlyBeBound() {
    assertEquals(0, Address.parse("127.0.0.1:0").port());
    assertFalse(Address.validate("127.0.0.1:0").isEmpty());
  }
}
