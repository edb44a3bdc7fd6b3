/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Role;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Verdict;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Proof that the leader's process has ended: design, section 6 rule 7. */
class ProofOfDeathTest {

  private static final long STAGGER = 20;
  private static final Input A_IS_DEAD = new Input.ProcessDead("a", 1);

  @Test
  @DisplayName(
      "Design, section 6: when the leader is confirmed dead, the highest-ranked voter becomes"
          + " a candidate without a pre-vote")
  void skipsThePreVote() {
    MachineDriver c = MachineDriver.following(1, "c", "a", "b");

    c.step(A_IS_DEAD);

    assertEquals(Role.CANDIDATE, c.role());
    assertEquals(2, c.term());
    assertFalse(c.calls(PeerRequest.VoteRequest.class).isEmpty());
    assertTrue(c.calls(PeerRequest.PreVoteRequest.class).isEmpty());
  }

  @Test
  @DisplayName(
      "Design, section 6: when the leader is confirmed dead, a lower-ranked voter waits"
          + " briefly and then starts a pre-vote")
  void lowerRankAsksFirst() {
    MachineDriver b = MachineDriver.following(1, "b", "a", "c");

    b.step(A_IS_DEAD);
    assertEquals(Role.FOLLOWER, b.role());
    b.pass(STAGGER);

    assertEquals(Role.PRE_CANDIDATE, b.role());
  }

  @Test
  @DisplayName(
      "Design, section 6: when the leader is confirmed dead, a voter cancels its lease grant to"
          + " that leader")
  void voidsThePromise() {
    MachineDriver b = MachineDriver.following(1, "b", "a", "c");
    b.step(A_IS_DEAD);

    PeerReply.VoteReply reply = b.askVote("c", 2);

    assertTrue(reply.granted());
    assertEquals(0, reply.remainingPromiseNanos());
  }

  @Test
  @DisplayName(
      "Design, section 6: a new leader is active immediately if the old leader is confirmed"
          + " dead and no voter reports an outstanding lease")
  void activeAtOnce() {
    MachineDriver c = MachineDriver.following(1, "c", "a", "b");
    c.step(A_IS_DEAD);

    c.grantVote("b", 0);

    assertEquals(Role.LEADER, c.role());
    assertTrue(c.isActive());
  }

  @Test
  @DisplayName(
      "Design, section 6: when the leader is confirmed dead, a candidate retries its vote"
          + " requests early, as voters may detect the death later")
  void asksAgainSoon() {
    MachineDriver c = MachineDriver.following(1, "c", "a", "b");
    c.step(A_IS_DEAD);

    c.pass(STAGGER);

    assertFalse(c.calls(PeerRequest.VoteRequest.class).isEmpty());
    assertEquals(2, c.term());
  }

  @Test
  @DisplayName(
      "Design, section 6: when one member is confirmed dead, a voter keeps its lease grant to"
          + " another member")
  void otherPromisesStay() {
    MachineDriver b = MachineDriver.following(1, "b", "a", "c");
    b.heartbeat("c", 2);
    b.step(A_IS_DEAD);
    b.step(new Input.PeerSuspected("c"));

    PeerReply.VoteReply reply = b.askVote("a", 3);

    assertTrue(reply.granted());
    assertTrue(reply.remainingPromiseNanos() > 0);
    assertEquals(Role.FOLLOWER, b.role());
  }

  @Test
  @DisplayName(
      "Design, section 6: a follower ignores a report of its leader's death if the report refers to"
          + " a different incarnation")
  void otherStart() {
    MachineDriver c = MachineDriver.following(1, "c", "a", "b");

    c.step(new Input.ProcessDead("a", 0));
    c.step(new Input.ProcessDead("a", 2));

    assertEquals(Role.FOLLOWER, c.role());
    assertEquals(Verdict.LEADER_ALIVE, c.askPreVote("b", 2).header().verdict());
  }

  @Test
  @DisplayName(
      "Design, section 6: when the leader is confirmed dead, a voter with priority 0 cancels its"
          + " lease grant but does not campaign")
  void witness() {
    MachineDriver w = MachineDriver.following(1, "w:0", "a", "b");

    w.step(A_IS_DEAD);

    assertEquals(Role.FOLLOWER, w.role());
    assertEquals(0, w.askVote("b", 2).remainingPromiseNanos());
  }

  @Test
  @DisplayName(
      "Design, section 6: a pre-candidate becomes a candidate immediately when the leader is"
          + " confirmed dead")
  void duringPreVote() {
    MachineDriver c = MachineDriver.following(1, "c", "a", "b");
    c.step(new Input.PeerSuspected("a"));

    c.step(A_IS_DEAD);

    assertEquals(Role.CANDIDATE, c.role());
    assertEquals(2, c.term());
  }

  @Test
  @DisplayName(
      "Design, section 6: a member that has just restarted does not campaign immediately when"
          + " the leader is confirmed dead")
  void soonAfterItsStart() {
    MachineDriver c = MachineDriver.restarted(1, Optional.empty(), "c", "a", "b");
    c.heartbeat("a", 1);

    c.step(A_IS_DEAD);

    assertEquals(Role.FOLLOWER, c.role());
    assertEquals(1, c.term());
  }
}
