/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.Member;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import io.github.election4j.transport.inmemory.ManualElection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Election.leaderServiceAddress()")
class LeaderServiceAddressTest {

  private static String serviceOf(String id) {
    return "https://" + id + ":8443";
  }

  /** Only "a" may lead at first. */
  private static InMemoryCluster start(Predicate<String> hasAddress) {
    return InMemoryCluster.builder()
        .member("a")
        .member("b")
        .member("c")
        .member(Member.of("observer", "observer").asObserver())
        .each((id, builder) -> {
          Clusters.configure(builder, Clusters.CALM).eligible(id.equals("a"));
          if (hasAddress.test(id)) {
            builder.serviceAddress(serviceOf(id));
          }
        })
        .start();
  }

  private static void awaitAddress(String expected, Collection<Election> members) {
    Supplier<List<Optional<String>>> shown =
        () -> members.stream().map(Election::leaderServiceAddress).distinct().toList();
    Await.until(
        "all return " + expected, () -> shown.get().equals(List.of(Optional.of(expected))), shown);
  }

  @Test
  @DisplayName("The leader, the voters, an observer and a member that joins all learn the address")
  void allLearnIt() throws Exception {
    try (InMemoryCluster cluster = start(id -> true)) {
      Clusters.agreed(cluster);
      Election joining = cluster.join("d");
      assertEquals(Optional.empty(), joining.leaderServiceAddress());
      List<Member> members = new ArrayList<>(cluster.member("a").status().members());
      members.add(Member.of("d", "d"));
      cluster.member("a").updateMembers(members, Await.TIMEOUT);

      awaitAddress(serviceOf("a"), cluster.members());

      joining.close();
      assertEquals(Optional.empty(), joining.leaderServiceAddress());
    }
  }

  @Test
  @DisplayName("A member without the setting returns no address, nor do its followers")
  void withoutSetting() throws Exception {
    try (InMemoryCluster cluster = start(id -> !id.equals("b"))) {
      Clusters.agreed(cluster);
      awaitAddress(serviceOf("a"), List.of(cluster.member("a"), cluster.member("c")));
      assertEquals(Optional.empty(), cluster.member("b").leaderServiceAddress());

      cluster.member("b").eligible(true);
      Clusters.transfer(cluster.member("a"), "b");
      Clusters.agreed(cluster);

      Await.holdsFor(
          Duration.ofMillis(300),
          "no member has an address",
          () -> cluster.members().stream().allMatch(each -> each.leaderServiceAddress().isEmpty()),
          cluster::members);
    }
  }

  @Test
  @DisplayName("The address stays after a task has failed, because it belongs to the process")
  void failedTask() {
    try (InMemoryCluster cluster = start(id -> true)) {
      awaitAddress(serviceOf("a"), cluster.members());
      Election leader = cluster.member("a");
      leader.whileLeaderOnce(leadership -> {
        throw new IOException("on purpose");
      });
      Await.until("the task has failed", () -> leader.tasks().failing());

      cluster
          .members()
          .forEach(each -> assertEquals(Optional.of(serviceOf("a")), each.leaderServiceAddress()));
    }
  }

  @Test
  @DisplayName("During a hand-over the address is the old leader's, and then the successor's")
  void handOver() {
    CompletableFuture<Void> started = new CompletableFuture<>();
    CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    try (InMemoryCluster cluster = start(id -> true)) {
      Clusters.agreed(cluster);
      awaitAddress(serviceOf("a"), cluster.members());
      Election leader = cluster.member("a");
      leader.whileLeader(leadership -> {
        started.complete(null);
        mayEnd.join();
      });
      started.join();
      cluster.member("b").eligible(true);
      leader.eligible(false);
      Await.until("the hand-over has begun", () -> !leader.isLeader());

      awaitAddress(serviceOf("a"), cluster.members());
      mayEnd.complete(null);
      awaitAddress(serviceOf("b"), cluster.members());
    }
  }

  @Test
  @DisplayName("The longest address, id and group fit the smallest messages of a ByteTransport")
  void longest(@TempDir Path state) {
    ByteTransport transport = new DirectBytes();
    List<Member> all = List.of(Member.of("a".repeat(128), "1"), Member.of("b".repeat(128), "2"));
    String address = "x".repeat(512);
    List<Election> members = new ArrayList<>();
    try {
      for (Member self : all) {
        members.add(
            Clusters.builder(self.id(), Clusters.CALM)
                .group("g".repeat(128))
                .members(all)
                .stateDirectory(state.resolve(self.address()))
                .transport(transport)
                .serviceAddress(address)
                .start());
      }
      awaitAddress(address, members);
    } finally {
      Election.closeAll(members);
    }
  }

  @Test
  @DisplayName("A ManualElection has no address, even while it leads")
  void manual() {
    try (ManualElection election = new ManualElection("a")) {
      election.grant();

      assertEquals(Optional.empty(), election.leaderServiceAddress());
    }
  }
}
