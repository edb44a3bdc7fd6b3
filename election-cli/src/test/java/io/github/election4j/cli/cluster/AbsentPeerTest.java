/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import io.github.election4j.Election;
import io.github.election4j.ElectionSettings;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.socket.SocketTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Unreachable peers when the transport sends heartbeats on the leader's behalf")
class AbsentPeerTest {

  @TempDir private Path folder;

  @Test
  @Tag("thorough")
  @DisplayName(
      "A leader reports an unreachable follower even while the transport keeps sending heartbeats"
          + " to the other follower")
  void reportsAbsence() throws Exception {
    try (ThreeMembers cluster =
        ThreeMembers.start(
            folder,
            (id, member) ->
                member
                    .transport(new SocketTransport())
                    .timing(ElectionSettings.Timing.LOCAL)
                    .heartbeatInterval(Duration.ofMillis(50))
                    .electionTimeout(Duration.ofMillis(300), Duration.ofMillis(400))
                    .lease(Duration.ofMillis(300)))) {
      String absent = cluster.leader().equals("a") ? "b" : "a";

      cluster.get(absent).close();

      // Query both remaining members, because on a busy machine the short lease can expire at any
      // moment.
      List<Election> present =
          ThreeMembers.IDS.stream().filter(id -> !id.equals(absent)).map(cluster::get).toList();
      Await.until(
          "the leader has noticed",
          () ->
              present.stream()
                  .flatMap(member -> member.status().peers().stream())
                  .anyMatch(
                      peer -> peer.member().id().equals(absent) && peer.trouble().isPresent()));
      long failed = failedHeartbeats(present);
      Await.until("further calls fail", () -> failedHeartbeats(present) > failed + 3);
    }
  }

  private static long failedHeartbeats(List<Election> members) {
    return members.stream().mapToLong(each -> each.status().counters().heartbeats().failed()).sum();
  }

  @Test
  @Tag("real-time")
  @DisplayName(
      "A member that starts long after it was added to the cluster still discovers the leader")
  void reachesLateMember() throws Exception {
    try (ThreeMembers cluster = ThreeMembers.start(folder)) {
      Election leader = cluster.get(cluster.leader());
      String address = FreePorts.nextAddress();
      List<Member> more = new ArrayList<>(cluster.members());
      more.add(Member.of("d", address).asObserver());
      leader.updateMembers(more, Duration.ofSeconds(20));
      // Wait for longer than an election timeout, so that the leader treats the new member as
      // unresponsive.
      long later = answered(leader) + 20;
      Await.until("the others answer", () -> answered(leader) > later);

      try (Election late =
          Election.builder("d")
              .joining(address)
              .transport(new SocketTransport())
              .timing(Timing.WIDE)
              .stateDirectory(cluster.state("d"))
              .start()) {
        Await.until("it follows", () -> late.leader().isPresent(), late::status);
      }
    }
  }

  private static long answered(Election leader) {
    return leader.status().counters().heartbeats().answered();
  }
}
