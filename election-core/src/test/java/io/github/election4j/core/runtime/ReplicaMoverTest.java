/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.Member;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The addresses are those of the in-memory network. On loopback they count as this machine's. */
@DisplayName(
    "A replica that moves to another local address because the replica list contains that address")
class ReplicaMoverTest {

  private static final String FIRST = "127.0.0.1:1";
  private static final String SECOND = "127.0.0.1:2";
  private static final String THIRD = "127.0.0.1:3";

  private final InMemoryNetwork network = new InMemoryNetwork();
  private final List<Election> running = new ArrayList<>();
  private final AtomicInteger lookups = new AtomicInteger();

  @AfterEach
  void close() {
    Election.closeAll(running);
    network.close();
  }

  /** {@code answers} gets the number of the lookup. The start takes its address from lookup 0. */
  private ElectionBuilder replica(IntFunction<List<String>> answers) {
    return Election.builder()
        .replicas(() -> answers.apply(lookups.getAndIncrement()))
        .replicaStaleness(Duration.ZERO)
        .minimumFounders(1)
        .transport(network.transport())
        .timing(Timing.SHARED)
        .closeTimeout(Await.TIMEOUT)
        .rehearse(false);
  }

  private Election start(ElectionBuilder builder) {
    running.add(builder.start());
    return running.getLast();
  }

  private static void awaitAddress(Election replica, String address) {
    Await.until(
        "it is at " + address, () -> replica.status().memberId().equals(address), replica::health);
  }

  private void awaitLookups(int count) {
    Await.until(
        "%d lookups have begun".formatted(count), () -> lookups.get() >= count, lookups::get);
  }

  private Transport occupy(String address) throws Exception {
    return network
        .transport()
        .open(new TransportContext("default", Member.of("other", address), 1));
  }

  @Test
  @DisplayName(
      "A replica moves to the local address in the replica list, frees its old address, and keeps"
          + " its tasks, listeners and pending calls")
  void moves() throws Exception {
    CompletableFuture<List<String>> published = new CompletableFuture<>();
    CompletableFuture<Void> ran = new CompletableFuture<>();
    CompletableFuture<Void> heard = new CompletableFuture<>();
    Election replica = start(replica(count -> count == 0 ? List.of(FIRST) : published.join()));
    replica.whileLeader(leadership -> ran.complete(null));
    replica.addListener((at, event) -> {
      if (event instanceof ElectionEvent.LeadershipGained) {
        heard.complete(null);
      }
    });
    assertEquals(FIRST, replica.status().memberId());

    published.complete(List.of(SECOND));

    assertEquals(SECOND, replica.awaitLeader(Duration.ofSeconds(30)).id());
    CompletableFuture.allOf(ran, heard).get(30, TimeUnit.SECONDS);
    assertEquals(SECOND, replica.status().memberId());
    occupy(FIRST).close();
    replica.close();
    occupy(SECOND).close();
  }

  @Test
  @DisplayName(
      "A replica that changes its address skips a listed address that is in use, and binds to the"
          + " next listed address without delay")
  void takesAFreeAddress() throws Exception {
    Transport other = occupy(SECOND);
    Election replica =
        start(
            replica(count -> count == 0 ? List.of(FIRST) : List.of(SECOND, THIRD))
                .replicaStaleness(Duration.ofHours(1)));

    awaitAddress(replica, THIRD);
    other.close();
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A replica does not move to a listed local address while that address is in use, but moves"
          + " once the address is free")
  void waitsForTheAddress() throws Exception {
    Transport other = occupy(SECOND);
    Election replica = start(replica(count -> List.of(count == 0 ? FIRST : SECOND)));
    awaitLookups(4);
    awaitAddress(replica, FIRST);
    assertTrue(replica.health().live());

    other.close();

    assertEquals(SECOND, replica.awaitLeader(Duration.ofSeconds(30)).id());
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A replica keeps its address if successive lookups of the replica list alternate between two"
          + " local addresses")
  void doesNotFlap() {
    List<String> seen = new CopyOnWriteArrayList<>();
    CompletableFuture<Election> started = new CompletableFuture<>();
    IntFunction<List<String>> answers =
        count -> {
          if (count > 0) {
            seen.add(started.join().status().memberId());
          }
          return List.of(count > 0 && count % 2 == 0 ? SECOND : FIRST);
        };
    started.complete(start(replica(answers).replicaStaleness(Duration.ofHours(1))));
    awaitLookups(5);

    assertEquals(List.of(FIRST), seen.stream().distinct().toList());
  }

  @Test
  @Tag("thorough")
  @DisplayName("A replica does not move away from an address that was set with replicaAddress()")
  void keepsAChosenAddress() {
    Election replica = start(replica(count -> List.of(SECOND)).replicaAddress(FIRST));
    awaitLookups(3);

    assertEquals(FIRST, replica.status().memberId());
    assertFalse(replica.isLeader());
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A replica that belongs to a cluster keeps its address, even if the replica list changes to"
          + " another local address")
  void keepsItsCluster() {
    CompletableFuture<List<String>> later = new CompletableFuture<>();
    Election replica = start(replica(count -> later.getNow(List.of(FIRST))));
    Await.until("it leads", replica::isLeader, replica::health);
    later.complete(List.of(SECOND));
    awaitLookups(lookups.get() + 2);

    assertEquals(FIRST, replica.status().memberId());
    assertTrue(replica.isLeader());
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A replica that has moved to another address restarts its waiting period before"
          + " bootstrapping a cluster")
  void waitsAgain() throws Exception {
    Duration staleness = Duration.ofMillis(1500);
    AtomicLong listedNanos = new AtomicLong();
    IntFunction<List<String>> answers =
        count -> {
          if (count == 2) {
            listedNanos.set(System.nanoTime());
          }
          return count == 1 ? List.of() : List.of(count == 0 ? FIRST : SECOND);
        };
    Election replica = start(replica(answers).replicaStaleness(staleness));

    assertEquals(SECOND, replica.awaitLeader(Duration.ofSeconds(30)).id());
    assertTrue(System.nanoTime() - listedNanos.get() >= staleness.toNanos());
  }
}
