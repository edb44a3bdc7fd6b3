/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.ReplicaList;
import io.github.election4j.testkit.Await;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("ReplicaListRules")
class ReplicaListRulesTest {

  private final Map<String, List<InetAddress>> names = new ConcurrentHashMap<>();
  private final AtomicLong now = new AtomicLong();

  /**
   * The rules wait in real time until a lookup is two seconds old, and a stall of the machine can
   * last that long. This clock goes back a minute at each reading, so that the rules wait longer.
   */
  private HostLookups lookups =
      new HostLookups(this::resolve, () -> now.addAndGet(-Await.TIMEOUT.toNanos()));

  private String hostName = "machine";

  private List<InetAddress> resolve(String name) {
    return names.getOrDefault(name, List.of());
  }

  private void publish(String name, String... addresses) {
    names.put(name, Stream.of(addresses).map(ReplicaListRulesTest::literal).toList());
  }

  private static InetAddress literal(String address) {
    try {
      return InetAddress.getByName(address);
    } catch (UnknownHostException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  private ReplicaListRules rules(String text) {
    ReplicaList list = ReplicaList.parse(text);
    return new ReplicaListRules(list.entries(), list.isDnsName(), lookups, () -> hostName);
  }

  private static List<Member> listed(String... addresses) {
    return Stream.of(addresses).map(ReplicaList::memberAt).toList();
  }

  private static void assertFault(String part, Optional<String> fault) {
    assertTrue(fault.orElse("").contains(part), fault::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "report, report",
    "REPORT., Report",
    "report, report.example",
    "report.example., report"
  })
  @DisplayName(
      "A replica list that is only the machine's host name is refused in any spelling, even on"
          + " loopback")
  void ownHostName(String name, String ofMachine) {
    hostName = ofMachine;

    assertFault("is the host name", rules(name + ":1").fault(true));
  }

  @ParameterizedTest
  @CsvSource({
    "report, report-1",
    "report.a, report.b",
    "report, web.report",
    "report, ''",
    "localhost, localhost"
  })
  @DisplayName(
      "A replica list may be localhost, or a name that only resembles the machine's host name")
  void otherName(String name, String ofMachine) {
    hostName = ofMachine;

    assertEquals(Optional.empty(), rules(name + ":1").fault(false));
  }

  @Test
  @DisplayName(
      "A replica list whose name resolves to a single loopback address is refused, unless the user"
          + " has chosen loopback")
  void singleLoopback() {
    publish("proxy", "127.255.0.1", "2001:db8::1");
    publish("several", "127.0.0.1", "127.0.0.2");
    publish("single", "192.0.2.1");

    assertFault("127.255.0.1", rules("proxy:1").fault(false));
    assertEquals(Optional.empty(), rules("proxy:1").fault(true));
    assertEquals(Optional.empty(), rules("several:1").fault(false));
    assertEquals(Optional.empty(), rules("single:1").fault(false));
  }

  @Test
  @DisplayName(
      "A replica list is refused if its name begins to resolve to a single loopback address after"
          + " the start")
  void laterLoopback() {
    ReplicaListRules rules = rules("proxy:1");

    assertEquals(Optional.empty(), rules.fault(false));
    assertFault("127.255.0.1", rules.laterFault(listed("127.255.0.1:1"), false));
    assertFault("loopback", rules.laterFault(listed("[0:0:0:0:0:0:0:1]:1"), false));
    assertEquals(Optional.empty(), rules.laterFault(listed("127.0.0.2:1"), true));
  }

  @Test
  @DisplayName("A fixed replica list is refused if one of its names has several addresses")
  void severalAddresses() {
    publish("east", "192.0.2.1", "192.0.2.2");
    publish("six", "2001:db8::1", "2001:db8::2");
    publish("dual", "192.0.2.3", "192.0.2.3", "2001:db8::3");
    publish("machine", "127.0.1.1", "192.0.2.4");

    assertFault("'east' has 2", rules("dual:1,east:1").fault(false));
    assertFault("'six' has 2", rules("six:1,dual:1").fault(true));
    assertEquals(Optional.empty(), rules("dual:1,machine:1,localhost:1,unknown:1").fault(false));
  }

  @Test
  @DisplayName(
      "A fixed replica list is refused only for as long as one of its names has a second address")
  void laterSecondAddress() {
    lookups = new HostLookups(this::resolve, now::get);
    publish("east", "192.0.2.1");
    ReplicaListRules rules = rules("east:1,west:1");
    assertEquals(Optional.empty(), rules.fault(false));

    publish("east", "192.0.2.1", "192.0.2.2");
    Await.until("it is refused", () -> faultASecondLater(rules).isPresent());

    publish("east");
    Await.until("it is accepted", () -> faultASecondLater(rules).isEmpty());
  }

  /**
   * Each poll advances the clock, because a lookup that was already running returns the old
   * addresses.
   */
  private Optional<String> faultASecondLater(ReplicaListRules rules) {
    now.addAndGet(Duration.ofSeconds(1).toNanos());
    return rules.laterFault(List.of(), false);
  }

  @Test
  @DisplayName(
      "While the name service hangs, a fixed replica list is accepted and the lookup is not"
          + " repeated")
  void hangingNameService() {
    CompletableFuture<List<InetAddress>> answer = new CompletableFuture<>();
    AtomicInteger queries = new AtomicInteger();
    lookups =
        new HostLookups(
            name -> {
              queries.incrementAndGet();
              return answer.join();
            },
            now::get);
    ReplicaListRules rules = rules("east:1,east:2");
    try {
      assertEquals(Optional.empty(), rules.laterFault(List.of(), false));
      now.addAndGet(Duration.ofMinutes(1).toNanos());
      assertEquals(Optional.empty(), rules.fault(false));
      Await.until("the lookup has begun", () -> queries.get() > 0);
      assertEquals(1, queries.get());
    } finally {
      answer.complete(List.of());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost:1,127.0.0.1:1",
        "app3.:1,APP3:1",
        "[::1]:1,[0:0:0:0:0:0:0:1]:1",
        "[::ffff:192.0.2.1]:1,192.0.2.1:1",
        "192.0.2.1:1,192.0.2.1:01",
        "app1:1,192.0.2.1:1",
        "app1:1,app1.example:1"
      })
  @DisplayName("A replica list with two spellings of one address is refused")
  void twoSpellings(String list) {
    publish("app1", "192.0.2.1");
    publish("app1.example", "192.0.2.1");

    assertFault("are the same", rules(list).fault(false));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"localhost:1,127.0.0.1:2", "app1:1,app1.example:1", "app1:1,moved:1", "a,b"})
  @DisplayName(
      "A replica list may contain different ports or machines, and unrelated names that resolve to"
          + " the same address")
  void differentAddresses(String list) {
    publish("app1", "192.0.2.1");
    publish("moved", "192.0.2.1");
    publish("app1.example", "192.0.2.2");

    assertEquals(Optional.empty(), rules(list).fault(false));
  }

  @Test
  @DisplayName(
      "If the check of a replica list finds an error, members() throws an exception with that"
          + " error")
  void checkedList() {
    ReplicaList list = ReplicaList.parse("b:1,a:1");
    ReplicaList wrong = list.checkedBy(listed -> Optional.of("wrong")).withStaleness(Duration.ZERO);

    assertEquals(list.members(), list.checkedBy(listed -> Optional.empty()).members());
    assertEquals("wrong", assertThrows(UncheckedIOException.class, wrong::members).getMessage());
  }

  @Test
  @DisplayName("unresolvedNames returns each host of a replica list that cannot be resolved")
  void unresolved() {
    publish("app1", "192.0.2.1");

    assertEquals(List.of("ap2"), rules("app1:1,ap2:1,ap2:2,192.0.2.3:1").unresolvedNames());
    assertEquals(List.of("nosuch"), rules("nosuch:1").unresolvedNames());
  }
}
