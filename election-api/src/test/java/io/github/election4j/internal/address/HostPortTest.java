/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("HostPort")
class HostPortTest {

  private static final int LITERALS = 20_000;

  private static final List<String> GROUPS =
      List.of("0", "0", "0", "0000", "1", "0a", "dB8", "ffff", "ffff", "0ffff", "10000");
  private static final List<String> OCTETS =
      List.of("0", "1", "10", "127", "255", "007", "0001", "256", "a");

  private final SplittableRandom random = new SplittableRandom(1);

  @ParameterizedTest
  @CsvSource({
    "Host:1,                 host:1",
    "[2001:DB8::01]:7,       2001:db8:0:0:0:0:0:1:7",
    "[fe80::1%Eth0]:7,       fe80:0:0:0:0:0:0:1%eth0:7",
    "[::ffff:127.0.0.1]:7,   127.0.0.1:7",
    "[::ffff:7f00:1]:7,      127.0.0.1:7",
    "[1::2::3]:7,            [1::2::3]:7",
    "[127.0.0.1]:7,          [127.0.0.1]:7"
  })
  @DisplayName(
      "HostPort.canonical() normalizes the letter case and the IPv6 notation of an address")
  void canonical(String address, String canonical) {
    assertEquals(canonical, HostPort.canonical(address));
  }

  @ParameterizedTest
  @CsvSource({
    "Web.example.:07400,  Web.example.,   07400, ",
    "010.0.0.1:1,         010.0.0.1,      1,     10.0.0.1",
    "10.0.0.256:1,        10.0.0.256,     1,     ",
    "10.0.1:1,            10.0.1,         1,     ",
    "[FE80::1%eth0]:7,    [FE80::1%eth0], 7,     fe80:0:0:0:0:0:0:1",
    "[::1]]:7,            [::1]],         7,     "
  })
  @DisplayName("HostPort.parse() preserves the spelling of the host and the port")
  void parts(String text, String host, String port, String ip) {
    HostPort address = HostPort.parse(text).orElseThrow();

    assertEquals(new HostPort(host, port), address);
    assertEquals(text, address.toString());
    assertEquals(Optional.ofNullable(ip), address.ip().map(IpAddress::toString));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "web", "web:", ":7", "::1:7", "[::1]", "web:123456", "a b:7", "a:+7"})
  @DisplayName("HostPort.parse() returns empty for a string that is not HOST:PORT")
  void otherForms(String text) {
    assertEquals(Optional.empty(), HostPort.parse(text));
  }

  @Test
  @DisplayName(
      "HostPort accepts and rejects the same IPv6 literals as InetAddress, and parses them to the"
          + " same addresses")
  void likeInetAddress() {
    int wellFormed = 0;
    for (int i = 0; i < LITERALS; i++) {
      String literal = "[" + nextLiteral() + "]";
      Optional<InetAddress> expected = byInetAddress(literal);
      assertEquals(
          expected.map(InetAddress::getHostAddress).orElse(literal.toLowerCase(Locale.ROOT)) + ":7",
          HostPort.canonical(literal + ":7"),
          literal);
      assertEquals(
          expected.map(ip -> unsigned(ip.getAddress())),
          new HostPort(literal, "7").ip().map(IpAddress::bytes),
          literal);
      wellFormed += expected.isPresent() ? 1 : 0;
    }
    assertTrue(wellFormed > LITERALS / 10 && wellFormed < LITERALS * 9 / 10, "" + wellFormed);
  }

  /** Parses a literal with the JDK, which never performs a DNS lookup for a host in brackets. */
  private static Optional<InetAddress> byInetAddress(String literal) {
    try {
      return Optional.of(InetAddress.getAllByName(literal)[0]);
    } catch (UnknownHostException malformed) {
      return Optional.empty();
    }
  }

  private static List<Integer> unsigned(byte[] bytes) {
    return IntStream.range(0, bytes.length).mapToObj(i -> Byte.toUnsignedInt(bytes[i])).toList();
  }

  private String nextLiteral() {
    List<String> words = draw(GROUPS, random.nextInt(1, 10));
    if (random.nextInt(3) == 0) {
      words.add(String.join(".", draw(OCTETS, random.nextInt(4) == 0 ? random.nextInt(6) : 4)));
    }
    if (random.nextInt(4) > 0) {
      int gap = random.nextInt(words.size() + 1);
      words.add(gap, gap == 0 || gap == words.size() ? ":" : "");
    }
    StringBuilder literal = new StringBuilder(String.join(":", words));
    if (random.nextInt(5) == 0) {
      literal.insert(random.nextInt(literal.length() + 1), ":.0f".charAt(random.nextInt(4)));
    }
    return literal.toString();
  }

  private List<String> draw(List<String> choices, int count) {
    List<String> drawn = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      drawn.add(choices.get(random.nextInt(choices.size())));
    }
    return drawn;
  }
}
