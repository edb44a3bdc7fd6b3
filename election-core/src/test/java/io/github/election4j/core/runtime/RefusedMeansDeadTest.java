/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.Role;
import io.github.election4j.spi.RequestHandler.Origin;
import io.github.election4j.spi.Speaker;
import io.github.election4j.testkit.Await;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Design, section 6 rule 7: what a refusal proves, the user states. */
@DisplayName("A follower whose leader's host refuses connections")
class RefusedMeansDeadTest {

  private static final long START_OF_B = 5;
  private static final Origin FROM_B = new Origin("b", true, new Speaker.Greeted("b"));

  private final HangingTransport transport = new HangingTransport();

  private Election following(boolean refusedMeansDead) throws Exception {
    Election election =
        Election.builder("a")
            .member("a", "a")
            .member("b", "b")
            .member("c", "c")
            .priority(2)
            .heartbeatInterval(Duration.ofMillis(10))
            .electionTimeout(Duration.ofSeconds(20), Duration.ofSeconds(40))
            .refusedMeansDead(refusedMeansDead)
            .transport(transport)
            .volatileVotes()
            .start();
    Heartbeat heartbeat =
        new Heartbeat(
            new RequestHeader(new Sender("b", START_OF_B, 77), 1, 1),
            150_000_000,
            ConfigurationId.FIRST,
            Optional.empty());
    PeerReply reply = (PeerReply) transport.handler().handle(heartbeat, FROM_B);
    assertTrue(reply.granted(), () -> "refused: " + reply);
    // The reply leaves before others see what has changed.
    Await.until("it follows", () -> election.status().leader().isPresent());
    return election;
  }

  @Test
  @DisplayName(
      "With refusedMeansDead(true), a follower campaigns immediately if a connection to the"
          + " current leader process is refused")
  void stated() throws Exception {
    try (Election election = following(true)) {
      transport.handler().refused("b", START_OF_B - 1);
      transport.handler().refused("c", START_OF_B);
      Role before = election.status().role();
      transport.handler().refused("b", START_OF_B);
      Await.until("it campaigns", () -> election.status().role() != Role.FOLLOWER);
      assertEquals(Role.FOLLOWER, before);
    }
  }

  @Test
  @DisplayName(
      "With refusedMeansDead(false), a follower does not start an election just because a"
          + " connection to the leader is refused")
  void notStated() throws Exception {
    try (Election election = following(false)) {
      transport.handler().refused("b", START_OF_B);
      assertEquals(Role.FOLLOWER, election.status().role());
      assertEquals(1, election.status().term());
    }
  }
}
