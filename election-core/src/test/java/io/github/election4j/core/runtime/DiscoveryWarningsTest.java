/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.Member;
import io.github.election4j.Registration;
import io.github.election4j.core.log.LoggedLines;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The warnings of syncMembers()")
class DiscoveryWarningsTest {

  private static final Duration OFTEN = Duration.ofMillis(50);
  private static final Member SELF = Member.of("syncing", "syncing");
  private static final Member WATCHER = Member.of("w", "w").asObserver();

  @Test
  @DisplayName("syncMembers() warns at the first invalid list, and does not warn of a valid list")
  void invalid() {
    try (Election election =
        Clusters.configure(Election.builder(SELF.id()).member(SELF), Clusters.QUICK)
            .transport(new HangingTransport())
            .volatileVotes()
            .start()) {
      LoggedLines lines = new LoggedLines(((DefaultElection) election).parts().log());
      Await.until("it leads", election::isLeader);
      try (Registration valid = election.syncMembers(() -> List.of(SELF, WATCHER), OFTEN)) {
        Await.until(
            "the observer is a member",
            () -> election.status().members().contains(WATCHER),
            valid::toString);
      }
      assertEquals(List.of(), lines.with("The suppl"));

      election.syncMembers(() -> List.of(SELF.withPriority(0)), Duration.ofHours(1));

      Await.until(
          "it warns", () -> !lines.with("The supplier of members").isEmpty(), lines::toString);
    }
  }

  @Test
  @DisplayName("syncMembers() warns at once if the leader's own settings refuse the list")
  void refused() {
    try (InMemoryCluster cluster =
        InMemoryCluster.builder()
            .member("refusing-1")
            .member("refusing-2")
            .each((id, each) -> Clusters.configure(each, Clusters.CALM).minimumQuorum(2))
            .start()) {
      Election leader = cluster.member(Clusters.agreed(cluster).id());
      LoggedLines lines = new LoggedLines(((DefaultElection) leader).parts().log());

      leader.syncMembers(() -> List.of(leader.status().members().getFirst()), OFTEN);

      Await.until("it warns", () -> !lines.with("are refused").isEmpty(), lines::toString);
    }
  }
}
