/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Replicas on the in-memory transport")
class InMemoryReplicasTest {

  private final List<Election> running = new ArrayList<>();

  private void start(InMemoryNetwork network, String address) {
    running.add(
        Election.builder()
            .replicas("a,b,c")
            .replicaAddress(address)
            .transport(network.transport())
            .timing(Timing.SHARED)
            .closeTimeout(Await.TIMEOUT)
            .rehearse(false)
            .start());
  }

  /** The active leader, once each replica follows it as one of three voters. */
  private Leader awaitLeader() {
    List<Leader> leaders = new ArrayList<>();
    Await.until(
        "three voters have an active leader",
        () ->
            running.stream().allMatch(InMemoryReplicasTest::isOneOfThreeVoters)
                && leaders.addAll(
                    running.stream()
                        .filter(Election::isLeader)
                        .flatMap(replica ->
                            replica.leader().filter(leader -> isAt(replica, leader)).stream())
                        .toList()),
        () -> running.stream().map(Election::health).toList());
    return leaders.getFirst();
  }

  private static boolean isAt(Election replica, Leader leader) {
    return replica.status().memberId().equals(leader.id());
  }

  private static boolean isOneOfThreeVoters(Election replica) {
    return replica.leader().isPresent()
        && replica.status().members().stream().filter(Member::voter).count() == 3;
  }

  @Test
  @DisplayName(
      "In-memory replicas elect a leader, and admit a new replica at the leader's address after"
          + " that leader has closed")
  void electAndReplaceTheLeader() {
    try (InMemoryNetwork network = new InMemoryNetwork()) {
      try {
        List.of("a", "b", "c").forEach(address -> start(network, address));
        Leader first = awaitLeader();
        Election closed =
            running.stream().filter(each -> isAt(each, first)).findAny().orElseThrow();

        closed.close();
        running.remove(closed);
        start(network, first.id());

        assertTrue(awaitLeader().term() > first.term());
      } finally {
        Election.closeAll(running);
      }
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A replica interrupts a hanging call to its address supplier, and becomes leader after the"
          + " next call succeeds")
  void surviveHangingSupplier() {
    AtomicBoolean first = new AtomicBoolean(true);
    AtomicBoolean interrupted = new AtomicBoolean();
    Supplier<List<String>> addresses =
        () -> {
          if (first.getAndSet(false)) {
            try {
              new CountDownLatch(1).await();
            } catch (InterruptedException abandoned) {
              interrupted.set(true);
            }
          }
          return List.of("a");
        };
    try (InMemoryNetwork network = new InMemoryNetwork();
        Election replica =
            Election.builder()
                .replicas(addresses)
                .minimumFounders(1)
                .replicaAddress("a")
                .replicaStaleness(Duration.ZERO)
                .transport(network.transport())
                .rehearse(false)
                .start()) {
      Await.until("it leads", () -> replica.isLeader() && interrupted.get(), replica::health);
      Await.until(
          "it counts its caution",
          () -> replica.namedCounters().byName().get("caution-no-spare-voter") == 1,
          replica::namedCounters);
    }
  }
}
