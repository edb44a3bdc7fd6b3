/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Role;
import io.github.election4j.core.driver.DriverParts;
import io.github.election4j.core.store.NonBlockingVoteStore;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.Verdict;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Sending of pre-vote requests")
class PreVoteRequestsTest {

  @Test
  @DisplayName(
      "A pre-candidate sends another pre-vote request to a peer only after the previous request has"
          + " failed")
  void askedOnce() {
    try (HandDrivenGroup member = new HandDrivenGroup(new TestStore())) {
      member.pass(HandDrivenGroup.LONGER_THAN_THE_LEASE.plusNanos(2));
      member.pass(HandDrivenGroup.HEARTBEAT);
      assertEquals(1, member.unanswered("b", PreVoteRequest.class));
      member.fail("b", PreVoteRequest.class);
      assertEquals(0, member.unanswered("b", PreVoteRequest.class));
      member.pass(HandDrivenGroup.HEARTBEAT);
      assertEquals(1, member.unanswered("b", PreVoteRequest.class));
      assertEquals(1, member.unanswered("c", PreVoteRequest.class));
    }
  }

  @Test
  @DisplayName(
      "A pre-vote that is still waiting for a RequestLimiter permit does not delay heartbeats once"
          + " the member is elected")
  void electedMeanwhile() {
    try (HandDrivenGroup member = new HandDrivenGroup(new NonBlockingVoteStore.Volatile())) {
      DriverParts.occupyAllCampaigns(member.parts().host().environment(), "b", "c");
      member.pass(HandDrivenGroup.LONGER_THAN_THE_LEASE.plusNanos(2));
      assertEquals(Role.PRE_CANDIDATE, member.role());
      assertEquals(0, member.unanswered("b", PreVoteRequest.class));

      member.ask(member.heartbeat("b", 1));
      member.ask(member.timeoutNow("b", 1));
      member.awaitRole(Role.CANDIDATE);
      member.answer("c", PeerRequest.VoteRequest.class, Verdict.GRANTED);
      member.awaitRole(Role.LEADER);
      long sent = member.counters().heartbeats().sent();
      member.elapse(HandDrivenGroup.HEARTBEAT.multipliedBy(2));

      assertTrue(member.counters().heartbeats().sent() > sent);
    }
  }
}
