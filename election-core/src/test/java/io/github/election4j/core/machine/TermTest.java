/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Role;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.VoteRecord.Ballot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Terms: Raft 5.1; design, section 3 rules 1 and 8. */
class TermTest {

  @Test
  @DisplayName(
      "Raft 5.1: a candidate that receives a reply with a higher term becomes a follower in"
          + " that term")
  void adoptsHigherTermOfReply() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c");
    PeerRequest.VoteRequest request = a.lastCall("b", PeerRequest.VoteRequest.class);

    a.refuse("b", request, Verdict.TERM_NOT_NEWER, 9);

    assertEquals(9, a.term());
    assertEquals(Role.FOLLOWER, a.role());
    assertEquals(new Ballot(9, Optional.empty()), a.durable().orElseThrow().ballot());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 1: a pre-candidate does not adopt a higher term from a refusal,"
          + " but later campaigns above that term")
  void refusedPreVoteChangesNoTerm() {
    MachineDriver a = MachineDriver.of("a", "b", "c").untilPreCandidate();
    PeerRequest.PreVoteRequest request = a.lastCall("b", PeerRequest.PreVoteRequest.class);

    a.refuse("b", request, Verdict.TERM_NOT_NEWER, 9);
    assertEquals(0, a.term());
    a.pass(MachineDriver.MAX_ELECTION);
    a.grantPreVote("c");

    assertEquals(10, a.term());
    assertEquals(Role.CANDIDATE, a.role());
  }

  @Test
  @DisplayName("Raft 5.1: a node rejects a request whose term is lower than its own")
  void rejectsStaleRequests() {
    MachineDriver a = MachineDriver.restarted(5, Optional.of("b"), "a", "b", "c");
    a.pass(MachineDriver.MIN_ELECTION);
    NodeView before = a.view();

    List<PeerReply> replies = List.of(a.heartbeat("c", 4), a.askVote("c", 4), a.timeoutNow("c", 4));

    for (PeerReply reply : replies) {
      assertEquals(Verdict.STALE_TERM, reply.header().verdict());
      assertEquals(5, reply.header().term());
    }
    assertEquals(before, a.view());
    assertTrue(a.every(Effect.Persist.class).isEmpty());
  }

  @Test
  @DisplayName("Raft figure 2: a server writes a new term to disk before it replies to the request")
  void termIsDurableFirst() {
    MachineDriver a = MachineDriver.of("a", "b", "c");

    a.heartbeat("b", 6);

    assertTrue(a.position(Effect.Persist.class) < a.position(Effect.Respond.class));
    assertEquals(6, a.every(Effect.Persist.class).getLast().record().ballot().term());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 1: granting a pre-vote for a higher term does not change the"
          + " voter's term")
  void preVoteChangesNoTerm() {
    MachineDriver a = MachineDriver.of("a", "b", "c");

    assertTrue(a.askPreVote("b", 40).granted());
    assertEquals(0, a.term());
    assertTrue(a.every(Effect.Persist.class).isEmpty());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 1: if a node refuses a heartbeat with a higher term, the leader"
          + " adopts that term and later campaigns above it")
  void stuckNodeIsFreed() {
    MachineDriver stuck = MachineDriver.restarted(20, Optional.empty(), "a", "b", "c");
    MachineDriver leader = MachineDriver.leading("b", "a", "c");
    PeerRequest.Heartbeat beat = leader.lastCall("a", PeerRequest.Heartbeat.class);

    PeerReply refusal = stuck.request(beat);
    leader.refuse("a", beat, refusal.header().verdict(), refusal.header().term());

    assertEquals(Verdict.STALE_TERM, refusal.header().verdict());
    assertEquals(20, leader.term());
    leader.elect("c");
    assertEquals(21, leader.term());
    assertEquals(Role.LEADER, leader.role());
  }

  @Test
  @DisplayName(
      "Raft 5.1: pre-vote and vote requests are sent again to the peers that have not replied")
  void retries() {
    MachineDriver preCandidate = MachineDriver.of("a", "b", "c", "d", "e").untilPreCandidate();
    preCandidate.grantPreVote("b");
    MachineDriver candidate = MachineDriver.campaigning("a", "b", "c", "d", "e");
    candidate.grantVote("d", 0);

    preCandidate.pass(MachineDriver.HEARTBEAT);
    candidate.pass(MachineDriver.HEARTBEAT);

    assertEquals(List.of("c", "d", "e"), preCandidate.asked(PeerRequest.PreVoteRequest.class));
    assertEquals(List.of("b", "c", "e"), candidate.asked(PeerRequest.VoteRequest.class));
  }

  @Test
  @DisplayName("Design, section 3 rule 6: a candidate ignores a late reply to its pre-vote")
  void unmatchedRepliesChangeNothing() {
    MachineDriver a = MachineDriver.of("a", "b", "c").untilPreCandidate();
    PeerRequest.PreVoteRequest old = a.lastCall("b", PeerRequest.PreVoteRequest.class);
    a.grantPreVote("c");
    NodeView before = a.view();

    a.reply(old, new PeerReply.PreVoteReply(a.answerHeader("b", old, Verdict.GRANTED)));

    assertEquals(Role.CANDIDATE, a.role());
    assertEquals(before, a.view());
    assertTrue(a.lastEffects().isEmpty());
  }
}
