/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.Election;
import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import io.github.election4j.transport.inmemory.LinkQuality;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A lease that is shorter than a round trip")
class ShortLeaseTest {

  @Test
  @DisplayName("It stretches, so that a leader becomes active")
  void stretches() {
    List<Member> members = List.of(Member.of("a", "a"), Member.of("b", "b"), Member.of("c", "c"));
    List<Election> running = new ArrayList<>();
    try (InMemoryNetwork network = new InMemoryNetwork()) {
      network.quality(LinkQuality.PERFECT.withDelay(Duration.ofMillis(150), Duration.ZERO));
      for (Member member : members) {
        running.add(
            Election.builder(member.id())
                .members(members)
                .lease(Duration.ofMillis(150))
                .stretchUpTo(Duration.ofSeconds(2))
                .volatileVotes()
                .transport(network.transport())
                .rehearse(false)
                .start());
      }

      Await.until(
          "a leader is active",
          () -> running.stream().anyMatch(Election::isLeader),
          () -> running.stream().map(Election::status).toList());
    } finally {
      Election.closeAll(running);
    }
  }
}
