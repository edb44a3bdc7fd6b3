/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.internal.engine.ReplicaList;
import io.github.election4j.testkit.Await;
import java.io.UncheckedIOException;
import java.net.InetAddress;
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
   * {@code ReplicaListRules} waits in real time until a lookup is two seconds old, and an
   * overloaded machine can stall for that long. To extend the wait, the clock passed to {@code
   * HostLookups} goes back by a minute each time it is read.
   */
  private HostLookups lookups =
      new HostLookups(this::resolve, () -> now.addAndGet(-Await.TIMEOUT.toNanos()));

  private String hostName = "machine";

  private List<InetAddress> resolve(String name) {
    return names.getOrDefault(name, List.of());
  }

  private void publish(String name, String... addresses) {
    names.put(name, Stream.of(addresses).map(InetAddress::ofLiteral).toList());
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
      "A replica list that consists only of the machine's own host name is refused in any"
          + " spelling, even if loopback is allowed")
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
      "A replica list is accepted if it is 'localhost', or a name that only resembles the"
          + " machine's own host name")
  void otherName(String name, String ofMachine) {
    hostName = ofMachine;

    assertEquals(Optional.empty(), rules(name + ":1").fault(false));
  }

  @Test
  @DisplayName(
      "A replica list whose DNS name resolves to a single loopback address is refused, unless the"
          + " user has chosen loopback")
  void singleLoopback() {
    publish("proxy", "127.255.0.1", "2001:db8::1");
    publish("several", "127.0.0.1", "127.0.0.2");
    publish("single", "192.0.2.1");

    assertFault("127.255.0.1", rules("proxy:1").fault(false));
    assertEquals(Optional.empty(), rules("proxy:1").fault(true));
    assertEquals(Optional.empty(), rules("several:1").fault(false));
    assertEquals(Optional.empty(), rules("single:1").fault(false));
  }

  @ParameterizedTest
  @CsvSource({"[::1%7]:1, true", "[fe80::1%7]:1, false", "[::1%no-such-zone]:1, false"})
  @DisplayName("An IPv6 literal with a zone is a loopback address only if the zone is known")
  void zone(String address, boolean isLoopback) {
    assertEquals(isLoopback, ReplicaListRules.isLoopback(address));
  }

  @Test
  @DisplayName(
      "A replica list is refused if its DNS name begins to resolve to a single loopback"
          + " address after the replica has started")
  void laterLoopback() {
    ReplicaListRules rules = rules("proxy:1");

    assertEquals(Optional.empty(), rules.fault(false));
    assertFault("127.255.0.1", rules.laterFault(listed("127.255.0.1:1"), false));
    assertFault("loopback", rules.laterFault(listed("[0:0:0:0:0:0:0:1]:1"), false));
    assertEquals(Optional.empty(), rules.laterFault(listed("127.0.0.2:1"), true));
  }

  @Test
  @DisplayName(
      "A fixed replica list is refused if one of its host names resolves to several addresses of"
          + " the same IP version")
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
      "A fixed replica list is refused only while one of its host names resolves to more than one"
          + " address")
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
   * Advances the clock by a second and validates the replica list. Advancing the clock triggers a
   * new lookup, which is needed because a lookup that was already running returns the old
   * addresses.
   */
  private Optional<String> faultASecondLater(ReplicaListRules rules) {
    now.addAndGet(Duration.ofSeconds(1).toNanos());
    return rules.laterFault(List.of(), false);
  }

  @Test
  @DisplayName(
      "While a DNS lookup hangs, a fixed replica list is accepted and no second lookup is started")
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
  @DisplayName("A replica list that contains the same address in two spellings is refused")
  void twoSpellings(String list) {
    publish("app1", "192.0.2.1");
    publish("app1.example", "192.0.2.1");

    assertFault("are the same", rules(list).fault(false));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"localhost:1,127.0.0.1:2", "app1:1,app1.example:1", "app1:1,moved:1", "a,b"})
  @DisplayName(
      "A replica list is accepted if its entries differ in port or IP address, or are unrelated"
          + " host names with the same IP address")
  void differentAddresses(String list) {
    publish("app1", "192.0.2.1");
    publish("moved", "192.0.2.1");
    publish("app1.example", "192.0.2.2");

    assertEquals(Optional.empty(), rules(list).fault(false));
  }

  @Test
  @DisplayName(
      "ReplicaList.members() throws an exception with the validation error if the list is invalid")
  void checkedList() {
    ReplicaList list = ReplicaList.parse("b:1,a:1");
    ReplicaList wrong = list.checkedBy(listed -> Optional.of("wrong")).withStaleness(Duration.ZERO);

    assertEquals(list.members(), list.checkedBy(listed -> Optional.empty()).members());
    assertEquals("wrong", assertThrows(UncheckedIOException.class, wrong::members).getMessage());
  }

  @Test
  @DisplayName(
      "ReplicaListRules.unresolvedNames() returns each unresolvable host name in a replica list")
  void unresolved() {
    publish("app1", "192.0.2.1");

    assertEquals(List.of("ap2"), rules("app1:1,ap2:1,ap2:2,192.0.2.3:1").unresolvedNames());
    assertEquals(List.of("nosuch"), rules("nosuch:1").unresolvedNames());
  }
}
