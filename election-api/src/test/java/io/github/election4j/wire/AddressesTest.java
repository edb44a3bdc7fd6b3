/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The canonical form of an address")
class AddressesTest {

  private static final int LITERALS = 20_000;

  private static final List<String> GROUPS =
      List.of("0", "0", "0", "0000", "1", "0a", "db8", "ffff", "ffff", "0ffff", "10000");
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
  @DisplayName("of")
  void examples(String address, String canonical) {
    assertEquals(canonical, Addresses.canonical(address));
  }

  @Test
  @DisplayName("is that of InetAddress, for well-formed and malformed IPv6 literals")
  void likeInetAddress() {
    int wellFormed = 0;
    for (int i = 0; i < LITERALS; i++) {
      String literal = "[" + nextLiteral() + "]";
      String expected = byInetAddress(literal);
      assertEquals(expected + ":7", Addresses.canonical(literal + ":7"), literal);
      wellFormed += expected.equals(literal) ? 0 : 1;
    }
    assertTrue(wellFormed > LITERALS / 10 && wellFormed < LITERALS * 9 / 10, "" + wellFormed);
  }

  /** The JDK parses a host in brackets, and never looks it up. */
  private static String byInetAddress(String literal) {
    try {
      return InetAddress.getAllByName(literal)[0].getHostAddress();
    } catch (UnknownHostException malformed) {
      return literal;
    }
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
