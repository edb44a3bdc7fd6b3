/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Role;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.VoteRecord.Ballot;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Behaviour after a crash or a pause: Raft figure 2; design, sections 1, 3 and 4. */
class RestartTest {

  @Test
  @DisplayName("Raft figure 2: a server keeps its term and its vote across a restart")
  void remembersTermAndVote() {
    MachineDriver a = MachineDriver.restarted(5, Optional.of("b"), "a", "b", "c");
    a.pass(MachineDriver.MIN_ELECTION);

    assertEquals(Verdict.TERM_NOT_NEWER, a.askVote("c", 5).header().verdict());
    assertTrue(a.askVote("b", 5).granted());
    assertEquals(5, a.term());
  }

  @Test
  @DisplayName(
      "Design, section 1: a leader that crashes and is elected again leads in a new term,"
          + " never in the same term")
  void neverLeadsATermTwice() {
    MachineDriver a = MachineDriver.restarted(5, Optional.of("a"), "a", "b", "c");

    a.elect("b");

    assertEquals(6, a.term());
    assertEquals(Role.LEADER, a.role());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 1: on every start, a node stores an incarnation number that is higher"
          + " than any it has used before")
  void incarnationGrows() {
    MachineDriver a = MachineDriver.restarted(5, Optional.empty(), "a", "b", "c");

    long incarnation = a.machine().sender().incarnation();
    assertTrue(incarnation > 7);
    assertEquals(incarnation, a.durable().orElseThrow().incarnation());
    assertEquals(99, a.durable().orElseThrow().identity());
  }

  @Test
  @DisplayName(
      "Thesis 4.2.3: a restarted voter refuses all candidates for the shortest election timeout")
  void quietAfterRestart() {
    MachineDriver a = MachineDriver.restarted(5, Optional.empty(), "a", "b", "c");
    a.pass(MachineDriver.MIN_ELECTION - 1);

    assertEquals(Verdict.UNAVAILABLE, a.askPreVote("b", 6).header().verdict());
    assertEquals(Verdict.UNAVAILABLE, a.askVote("b", 6).header().verdict());
    a.pass(1);

    assertEquals(5, a.term());
    assertTrue(a.askVote("b", 6).granted());
  }

  @Test
  @DisplayName(
      "Raft 5.2: a restarted voter follows a leader as soon as it receives the leader's first"
          + " heartbeat")
  void followsAtOnce() {
    MachineDriver a = MachineDriver.restarted(5, Optional.empty(), "a", "b", "c");

    assertTrue(a.heartbeat("b", 5).granted());
    assertEquals("b", a.view().leader().orElseThrow().id());
  }

  @Test
  @DisplayName("Design, section 4: a sole voter leads again after a crash, in a newer term")
  void aloneAfterRestart() {
    MachineDriver a = MachineDriver.restarted(new Ballot(5, Optional.of("a")), 0, "a");

    assertEquals(Role.LEADER, a.role());
    assertEquals(6, a.term());
    assertTrue(a.isActive());
  }

  @Test
  @DisplayName(
      "Design, section 4: a follower whose timer fires very late waits another heartbeat interval"
          + " for messages")
  void lateWakeUpReArms() {
    MachineDriver a = MachineDriver.following(1, "a", "b", "c");
    a.standStill(10_000);

    a.step(new Input.TimerFired());
    assertEquals(Role.FOLLOWER, a.role());
    Effect.ArmTimer again = a.only(Effect.ArmTimer.class);
    a.pass(MachineDriver.HEARTBEAT);

    assertEquals(
        MachineDriver.HEARTBEAT * MachineDriver.MILLISECOND,
        again.atNanos() - (a.nowNanos() - MachineDriver.HEARTBEAT * MachineDriver.MILLISECOND));
    assertEquals(Role.PRE_CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "Design, section 4: a follower does not campaign after a process pause if a heartbeat"
          + " was queued during the pause")
  void lateWakeUpDrainsFirst() {
    MachineDriver a = MachineDriver.following(1, "a", "b", "c");
    a.standStill(10_000);

    a.step(new Input.TimerFired());
    a.heartbeat("b", 1);
    a.pass(MachineDriver.HEARTBEAT);

    assertEquals(Role.FOLLOWER, a.role());
    assertTrue(a.events(ElectionEvent.RoleChanged.class).isEmpty());
  }

  @Test
  @DisplayName(
      "Design, section 4: just after a process pause, a follower refuses pre-vote and vote requests"
          + " that would depose its leader")
  void noVoteAfterStandingStill() {
    MachineDriver a = MachineDriver.following(1, "a", "b", "c");
    a.standStill(10_000);

    assertEquals(Verdict.UNAVAILABLE, a.askPreVote("c", 2).header().verdict());
    assertEquals(Verdict.UNAVAILABLE, a.askVote("c", 2).header().verdict());
    a.pass(MachineDriver.HEARTBEAT);
    assertTrue(a.askPreVote("c", 2).granted());
  }

  @Test
  @DisplayName(
      "Design, section 4: after a process pause, a node without a leader grants a pre-vote"
          + " immediately")
  void lateWithoutLeader() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    a.pass(MachineDriver.MAX_ELECTION);
    a.standStill(10_000);

    assertTrue(a.askPreVote("c", 2).granted());
  }

  @Test
  @DisplayName(
      "Design, section 4: after a process pause, a node that suspects a leader crash grants a"
          + " pre-vote immediately")
  void lateWithEvidence() {
    MachineDriver a = MachineDriver.following(1, "a", "b", "c");
    a.step(new Input.PeerSuspected("b"));
    a.standStill(10_000);

    assertTrue(a.askPreVote("c", 2).granted());
  }

  @Test
  @DisplayName(
      "Design, section 4: a follower whose timer fires slightly late campaigns within a heartbeat"
          + " interval")
  void slightlyLateWakeUp() {
    MachineDriver a = MachineDriver.following(1, "a", "b", "c");
    a.standStill(MachineDriver.MAX_ELECTION);

    a.step(new Input.TimerFired());
    a.pass(MachineDriver.HEARTBEAT);

    assertEquals(Role.PRE_CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "Design, section 3: if a follower's timer fires too early, the follower keeps its role"
          + " and sets the timer again")
  void earlyTimer() {
    MachineDriver a = MachineDriver.of("a", "b", "c");

    a.step(new Input.TimerFired());

    assertEquals(Role.FOLLOWER, a.role());
    assertEquals(1, a.every(Effect.ArmTimer.class).size());
  }

  @Test
  @DisplayName(
      "Raft 5.2: a restarted node does not count a vote that it requested before the crash")
  void answersToTheEarlierIncarnation() {
    MachineDriver before = MachineDriver.campaigning("a", "b", "c");
    PeerRequest.VoteRequest asked = before.lastCall("b", PeerRequest.VoteRequest.class);
    MachineDriver a = MachineDriver.restarted(1, Optional.of("a"), "a", "b", "c");

    a.reply(asked, new PeerReply.VoteReply(a.answerHeader("b", asked, Verdict.GRANTED), 0));

    assertEquals(Role.FOLLOWER, a.role());
    assertEquals(1, a.term());
  }

  @Test
  @DisplayName(
      "Design, section 13: a node fails, and reports the reason, if a write to its vote store"
          + " fails")
  void storeFails() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c");
    a.pass(1);
    a.acknowledge("b");

    a.step(new Input.Failed("disk full"));

    assertEquals(Role.FAILED, a.role());
    assertFalse(a.isActive());
    assertEquals(Optional.of("disk full"), a.view().cluster().failure());
    assertEquals(1, a.events(ElectionEvent.LeadershipLost.class).size());
    assertEquals(1, a.events(ElectionEvent.Stopped.class).size());
    assertTrue(a.every(Effect.Persist.class).isEmpty());
  }

  @Test
  @DisplayName(
      "Design, section 1: a voter that cannot write its vote to disk refuses the vote request"
          + " and keeps its term")
  void failedWriteHasNotHappened() {
    MachineDriver a = MachineDriver.of("a", "b", "c").withSlowDisk();
    a.step(
        new Input.RequestReceived(
            1,
            new PeerRequest.VoteRequest(a.header("b", 7), a.configuration(), 1, Optional.empty()),
            Input.Caller.UNKNOWN));

    a.step(new Input.Failed("disk full"));

    assertEquals(Role.FAILED, a.role());
    assertEquals(0, a.term());
    assertEquals(Verdict.UNAVAILABLE, a.only(Effect.Respond.class).reply().header().verdict());
  }

  @Test
  @DisplayName("Design, section 1: a new leader emits LeadershipLost if its first disk write fails")
  void failedWriteOfANewLeader() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c").withSlowDisk();
    a.grantVote("b", 0);
    assertEquals(1, a.events(ElectionEvent.LeadershipGained.class).size());

    a.step(new Input.Failed("disk full"));

    assertEquals(Role.FAILED, a.role());
    assertFalse(a.isActive());
    assertEquals(1, a.events(ElectionEvent.LeadershipLost.class).size());
  }

  @Test
  @DisplayName(
      "Design, section 1: a node whose disk has failed refuses requests, and does nothing else")
  void failedNodeTakesNoPart() {
    MachineDriver a = MachineDriver.following(1, "a", "b", "c");
    a.heartbeat("b", 1);
    a.step(new Input.Failed("disk full"));

    assertEquals(Verdict.UNAVAILABLE, a.askVote("b", 9).header().verdict());
    assertEquals(1, a.lastEffects().size());
    assertEquals(1, a.term());
  }
}
