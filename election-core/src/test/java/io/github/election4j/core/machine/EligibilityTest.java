/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static io.github.election4j.core.machine.MachineDriver.HEARTBEAT;
import static io.github.election4j.core.machine.MachineDriver.MAX_ELECTION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import io.github.election4j.Role;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.TimeoutNow;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.ReplyHeader.LeaderHint;
import io.github.election4j.wire.Verdict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Members that vote but do not lead: design, section 6 rule 10. */
class EligibilityTest {

  private static MachineDriver eligible(MachineDriver node, boolean eligible) {
    node.step(new Input.EligibilityChanged(eligible));
    return node;
  }

  @Test
  @DisplayName(
      "A member that is ineligible to lead still votes, but does not campaign until it is"
          + " eligible again")
  void votesButDoesNotCampaign() {
    MachineDriver a = eligible(MachineDriver.of("a", "b", "c"), false).pass(10 * MAX_ELECTION);
    assertEquals(Role.FOLLOWER, a.role());
    assertTrue(a.askPreVote("b", 1).granted());
    assertTrue(a.askVote("b", 1).granted());
    assertEquals(Role.PRE_CANDIDATE, eligible(a, true).pass(MAX_ELECTION).role());
  }

  @Test
  @DisplayName(
      "An ineligible follower reports its ineligibility in heartbeat replies,"
          + " and refuses to take over")
  void tellsItsLeader() {
    MachineDriver a = MachineDriver.following(1, "a", "b", "c");
    assertEquals(Hints.NONE, a.heartbeat("b", 1).header().hints());
    ReplyHeader reply = eligible(a, false).heartbeat("b", 1).header();
    assertEquals(Verdict.GRANTED, reply.verdict());
    assertEquals(Optional.of(new LeaderHint(1, "b")), reply.hints().leader());
    assertEquals(Verdict.NOT_ELIGIBLE, a.timeoutNow("b", 1).header().verdict());
    assertTrue(a.machine().repetition().endsRepeatedReply(new Input.EligibilityChanged(true)));
  }

  @Test
  @DisplayName(
      "A candidate that becomes ineligible to lead reverts to follower, and a leader that becomes"
          + " ineligible hands over")
  void stopsLeading() {
    assertEquals(Role.FOLLOWER, eligible(MachineDriver.campaigning("a", "b", "c"), false).role());

    MachineDriver a = eligible(MachineDriver.confirmed("a", "b", "c"), false);
    assertFalse(a.isActive());
    a.step(new Input.TasksEnded(a.term()));
    assertEquals(1, a.asked(TimeoutNow.class).size());
  }

  @Test
  @DisplayName(
      "A leader does not hand over to an ineligible member, even if that member has the"
          + " highest priority")
  void handOverPassesItBy() {
    MachineDriver a = MachineDriver.confirmed("a", "b:5", "c").pass(HEARTBEAT);
    a.decline("b");
    a.step(new Input.ResignRequested(Optional.of("b")));
    assertTrue(a.isActive());
    a.step(new Input.ResignRequested(Optional.empty()));
    a.step(new Input.TasksEnded(a.term()));
    assertEquals(List.of("c"), a.asked(TimeoutNow.class));
  }

  @Test
  @DisplayName(
      "A leader hands over to a higher-priority member only after that member has been"
          + " eligible for the whole yieldAfter period")
  void yieldWaitsForEligibility() {
    MachineDriver a =
        MachineDriver.of(
                MachineDriver.membersOf("a", "b:5", "c"),
                MachineDriver.settings(Activation.WHEN_EXCLUSIVE, 1, 20 * HEARTBEAT),
                Optional.empty())
            .elect("b", "c");
    for (int round = 0; round < 100; round++) {
      a.pass(HEARTBEAT).decline("b");
    }
    int rounds = 0;
    for (; a.isActive() && rounds < 100; rounds++) {
      a.pass(HEARTBEAT).acknowledge("b");
    }
    assertEquals(21, rounds);
    assertEquals(1, a.effects(Effect.EndTasks.class).size());
  }

  @Test
  @DisplayName(
      "A sole voter that becomes ineligible to lead waits for its tasks to finish before it"
          + " steps down")
  void graceWithoutSuccessor() {
    MachineDriver a = MachineDriver.of("a").pass(3 * MAX_ELECTION);
    assertTrue(a.isActive());
    eligible(a, false).pass(500);
    assertTrue(a.view().lease().isGivenUp(a.nowNanos()));
    a.step(new Input.TasksEnded(a.term()));
    assertEquals(Role.FOLLOWER, a.pass(10 * MAX_ELECTION).role());
  }

  @Test
  @DisplayName("A leader does not refuse a successor that was ineligible in an earlier leadership")
  void ineligibleInEarlierLeadership() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c").pass(MachineDriver.HEARTBEAT);
    a.decline("b");
    a.heartbeat("c", a.term() + 1);
    a.pass(2 * MachineDriver.MAX_ELECTION).elect("b", "c");

    a.step(new Input.ResignRequested(Optional.of("b")));
    a.acknowledge("b");

    assertEquals(List.of(), a.effects(Effect.HandOverEnded.class));
    assertEquals(1, a.effects(Effect.EndTasks.class).size());
  }

  @Test
  @DisplayName(
      "A process that was started with priority 0 never leads, whatever priority is stored")
  void promotedWitness() {
    MachineDriver a = MachineDriver.following(1, "a:0", "b", "c");
    assertEquals(Hints.NONE, a.heartbeat("b", 1).header().hints());
    Configuration promoted =
        a.configuration().withMembers(new ConfigurationId(1, 3), a.withIdentities("a", "b", "c"));
    PeerReply reply =
        a.request(
            new PeerRequest.Heartbeat(
                a.header("b", 1),
                MachineDriver.PROMISE * MachineDriver.MILLISECOND,
                promoted.id(),
                Optional.of(promoted)));
    assertEquals(promoted, a.configuration());
    assertEquals(Optional.of(new LeaderHint(1, "b")), reply.header().hints().leader());
    assertEquals(Verdict.NOT_ELIGIBLE, a.timeoutNow("b", 1).header().verdict());
    assertEquals(Role.FOLLOWER, eligible(a, true).pass(10 * MAX_ELECTION).role());
    assertTrue(a.askVote("c", 2).granted());
  }
}
