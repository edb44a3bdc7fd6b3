/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.wire.WireLimits;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("ReplicaList")
class ReplicaListTest {

  private static List<String> addresses(ReplicaList list) {
    return list.members().stream().map(Member::address).toList();
  }

  @Test
  @DisplayName(
      "A replica list with several entries or a literal IP address is treated as fixed, and has a"
          + " staleness of zero")
  void fixed() {
    ReplicaList list = ReplicaList.parse("b:1, a:1");

    assertEquals(List.of("a:1", "b:1"), addresses(list));
    assertEquals(Duration.ZERO, list.staleness());
    assertTrue(list.withStaleness(Duration.ofSeconds(1)).isFixed());
    assertFalse(ReplicaList.parse("a:1").isFixed());
    assertFalse(ReplicaList.of(List::of).isFixed());
    assertFalse(ReplicaList.parse("10.0.0.1:7400").isDnsName());
    assertFalse(ReplicaList.parse("[::1]:7400").isDnsName());
  }

  @Test
  @DisplayName(
      "A replica list given as a single DNS name contains all of the name's addresses, and"
          + " may be 70 s out of date because of DNS caches")
  void name() {
    ReplicaList list = ReplicaList.parse("localhost:7400");

    assertTrue(addresses(list).contains("127.0.0.1:7400"), addresses(list)::toString);
    assertEquals(Duration.ofSeconds(70), ReplicaList.parse("peers:7400").staleness());
    assertEquals("127.0.0.2:7400", list.spell("127.0.0.2"));
  }

  @Test
  @DisplayName("A replica list that is created from a supplier omits duplicate addresses")
  void supplier() {
    assertEquals(
        List.of("a:1", "b:1"), addresses(ReplicaList.of(() -> List.of("b:1", "a:1", "b:1"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a:1,,b:1", "a:1,", "a:1 # b:1", "a=host:1", "a:1,A:1"})
  @DisplayName(
      "ReplicaList.parse() refuses empty entries, duplicate entries and entries that include a"
          + " member id")
  void refuses(String text) {
    assertThrows(IllegalArgumentException.class, () -> ReplicaList.parse(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[2001:db8:0:0:0:0:0:1]:7400",
        "a-very-long-host-name.in-a-very-long-namespace.svc.cluster.example:7400"
      })
  @DisplayName(
      "ReplicaList.memberAt() derives a valid and unique member id from an IPv6 address or a long"
          + " host name")
  void ids(String address) {
    String id = ReplicaList.memberAt(address).id();

    assertTrue(WireLimits.isName(id), id);
    assertNotEquals(id, ReplicaList.memberAt(address.replace("7400", "7401")).id());
  }

  @ParameterizedTest
  @ValueSource(strings = {"localhost", "LocalHost", "localhost.", "localhost.localdomain"})
  @DisplayName(
      "The replica list 'localhost' has a staleness of zero, whereas a subdomain of localhost is"
          + " treated as an ordinary DNS name")
  void localhost(String name) {
    ReplicaList list = ReplicaList.parse(name + ":1");

    assertEquals(Duration.ZERO, list.staleness());
    assertEquals(List.of("127.0.0.1:1"), addresses(list));
    assertSame(list, list.preferringIpv6(), "all processes must see the same address");
    assertEquals(Duration.ofSeconds(70), ReplicaList.parse("app." + name + ":1").staleness());
  }

  @Test
  @DisplayName(
      "A replica list treats subdomains of localhost as distinct hosts, because the"
          + " subdomains may be different containers")
  void belowLocalhost() {
    ReplicaList list = ReplicaList.parse("a.localhost:1,b.localhost:2");

    assertEquals("b.localhost:2", list.spell("b.localhost"));
    assertEquals("b.localhost:1", list.spell("b.localhost:1"));
  }

  @Test
  @DisplayName("A fixed replica list derives member ids from the addresses as written")
  void idsAsWritten() {
    assertEquals(
        List.of("1-:17501-5cf2d03d", "app3.:1"),
        ReplicaList.parse("App3.:1 [::1]:17501").members().stream().map(Member::id).toList());
    assertEquals(
        List.of("[0:0:0:0:0:0:0:1]:1"), addresses(ReplicaList.parse("[0:0:0:0:0:0:0:1]:1")));
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.2, 127.0.0.2:1",
    "[::ffff:127.0.0.2]:1, 127.0.0.2:1",
    "[0:0:0:0:0:0:0:1]:2, [::1]:2",
    "::1, [::1]:2",
    "[::1], [::1]:2",
    "APP3, app3.:3",
    "\"app3:3\", app3.:3",
    "127.0.0.1, localhost:6",
    "twice.:5, twice:5",
    "twice, twice",
    "app3:4, app3:4",
    "app3.example, app3.example"
  })
  @DisplayName(
      "ReplicaList.spell() returns the only list entry that matches a differently spelled"
          + " address or a host without a port")
  void spellings(String given, String listed) {
    assertEquals(
        listed,
        ReplicaList.parse("127.0.0.2:1,[::1]:2,app3.:3,twice:4,twice:5,localhost:6").spell(given));
  }
}
