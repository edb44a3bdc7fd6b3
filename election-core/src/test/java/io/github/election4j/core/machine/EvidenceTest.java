/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Role;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Verdict;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Evidence that the leader's process is gone: design, section 6. */
class EvidenceTest {

  private static final long STAGGER = 20;

  @Test
  @DisplayName(
      "Design, section 6: a follower that suspects a leader crash starts a pre-vote without"
          + " waiting for its election timeout")
  void startsAtOnce() {
    MachineDriver c = MachineDriver.following(1, "c", "a", "b");

    c.step(new Input.PeerSuspected("a"));

    assertEquals(Role.PRE_CANDIDATE, c.role());
    assertEquals(1, c.term());
    assertFalse(c.calls(PeerRequest.PreVoteRequest.class).isEmpty());
  }

  @Test
  @DisplayName(
      "Design, section 6: a lower-ranked follower that suspects a leader crash waits a few"
          + " round trips before it starts a pre-vote")
  void higherRankGoesFirst() {
    MachineDriver b = MachineDriver.following(1, "b", "a", "c");

    b.step(new Input.PeerSuspected("a"));
    assertEquals(Role.FOLLOWER, b.role());
    b.pass(STAGGER);

    assertEquals(Role.PRE_CANDIDATE, b.role());
  }

  @Test
  @DisplayName(
      "Design, section 6: an observer or a voter with priority 0 does not start a pre-vote"
          + " when it suspects a leader crash")
  void witnessDoesNot() {
    MachineDriver w = MachineDriver.following(1, "w:0", "a", "b");
    MachineDriver o = MachineDriver.following(1, "o:observer", "a", "b");

    w.step(new Input.PeerSuspected("a"));
    o.step(new Input.PeerSuspected("a"));

    assertEquals(Role.FOLLOWER, w.pass(STAGGER).role());
    assertEquals(Role.OBSERVER, o.pass(STAGGER).role());
  }

  @Test
  @DisplayName(
      "Design, section 6: a follower grants a pre-vote before its election timeout only if it also"
          + " suspects that the leader has crashed")
  void ownEvidenceGrants() {
    MachineDriver b = MachineDriver.following(1, "b", "a", "c");

    assertEquals(Verdict.LEADER_ALIVE, b.askPreVote("c", 2).header().verdict());
    b.step(new Input.PeerSuspected("a"));
    assertTrue(b.askPreVote("c", 2).granted());
  }

  @Test
  @DisplayName(
      "Design, section 6: a broken link between the leader and one follower does not raise"
          + " the term")
  void brokenLinkRaisesNoTerm() {
    MachineDriver c = MachineDriver.following(1, "c", "a", "b");

    for (int i = 0; i < 20; i++) {
      c.step(new Input.PeerSuspected("a"));
      c.pass(5);
      if (c.role() == Role.PRE_CANDIDATE) {
        PeerRequest request = c.lastCall("b", PeerRequest.PreVoteRequest.class);
        c.refuse("b", request, Verdict.LEADER_ALIVE, 1);
      }
      c.heartbeat("a", 1);
      assertEquals(Role.FOLLOWER, c.role());
    }

    assertEquals(1, c.term());
  }

  @Test
  @DisplayName(
      "Design, section 6: a leader stays active when the transport reports that its followers"
          + " may have crashed")
  void leaderIgnoresEvidence() {
    MachineDriver a = MachineDriver.leading("a", "b", "c");

    a.step(new Input.PeerSuspected("b"));
    a.step(new Input.PeerSuspected("c"));

    assertEquals(Role.LEADER, a.role());
    assertTrue(a.isActive());
  }

  @Test
  @DisplayName(
      "Design, section 6: a follower does not start a pre-vote when it suspects that a node"
          + " other than the leader has crashed")
  void evidenceAboutOthers() {
    MachineDriver c = MachineDriver.following(1, "c", "a", "b");

    c.step(new Input.PeerSuspected("b"));
    c.step(new Input.PeerSuspected("x"));

    assertEquals(Role.FOLLOWER, c.role());
    assertEquals(Verdict.LEADER_ALIVE, c.askPreVote("b", 2).header().verdict());
  }

  @Test
  @DisplayName(
      "Design, section 6: a follower stops suspecting a leader crash when it receives another"
          + " heartbeat from the leader")
  void heartbeatRefutes() {
    MachineDriver b = MachineDriver.following(1, "b", "a", "c");
    b.step(new Input.PeerSuspected("a"));

    b.heartbeat("a", 1);
    assertEquals(Verdict.LEADER_ALIVE, b.askPreVote("c", 2).header().verdict());
    b.pass(STAGGER);

    assertEquals(Role.FOLLOWER, b.role());
  }

  @Test
  @DisplayName(
      "Design, section 6: a new leader waits for the old leader's lease to expire, even if the old"
          + " leader is suspected to have crashed")
  void leaseIsUntouched() {
    MachineDriver c = MachineDriver.following(1, "c", "a", "b");
    long promisedUntil = c.nowNanos() + MachineDriver.PROMISE * MachineDriver.MILLISECOND;
    c.pass(10);
    c.step(new Input.PeerSuspected("a"));
    c.grantPreVote("b");

    c.grantVote("b", MachineDriver.PROMISE - 10);

    assertEquals(Role.LEADER, c.role());
    assertFalse(c.isActive());
    assertEquals(promisedUntil, c.untilActive("b"));
  }

  @Test
  @DisplayName(
      "Design, section 6: a leader that has just resigned does not start a pre-vote when it"
          + " suspects that a peer has crashed")
  void notWhileBackingOff() {
    MachineDriver a = MachineDriver.resigning("a", "b", "c");
    a.step(new Input.TasksOverran(1));

    a.step(new Input.PeerSuspected("b"));

    assertEquals(Role.FOLLOWER, a.role());
  }
}
