/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Role;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Release;
import io.github.election4j.wire.PeerRequest.TimeoutNow;
import io.github.election4j.wire.PeerRequest.VoteRequest;
import io.github.election4j.wire.Verdict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The successor in a hand-over, and its voters: thesis 3.10 and 4.2.3; design 4. */
class SuccessorTest {

  @Test
  @DisplayName(
      "Thesis 3.10; design, section 6: the successor in a hand-over campaigns at once,"
          + " without a pre-vote")
  void campaignsAtOnce() {
    MachineDriver b = MachineDriver.following(1, "b", "a", "c");

    assertTrue(b.timeoutNow("a", 1).granted());
    assertEquals(Role.CANDIDATE, b.role());
    assertEquals(2, b.term());
    assertTrue(b.calls(PeerRequest.PreVoteRequest.class).isEmpty());
    assertTrue(b.position(Effect.Persist.class) < b.position(Effect.Call.class));
  }

  @Test
  @DisplayName(
      "Thesis 4.2.3: in a hand-over, the successor's vote requests state that the old leader"
          + " has released its lease")
  void showsTheRelease() {
    MachineDriver b = MachineDriver.following(1, "b", "a", "c");

    b.timeoutNow("a", 1);

    for (VoteRequest request : b.calls(VoteRequest.class)) {
      assertEquals(Optional.of(new Release("a", 1)), request.release());
    }
    assertEquals(List.of("a", "c"), b.asked(VoteRequest.class));
  }

  @Test
  @DisplayName(
      "Design, section 4: the successor in a hand-over is active as soon as it is elected,"
          + " because the old leader has released its lease")
  void needNotWait() {
    MachineDriver b = MachineDriver.following(1, "b", "a", "c");
    b.timeoutNow("a", 1);

    b.grantVote("a", 0);

    assertTrue(b.isActive());
    assertEquals(1, b.events(ElectionEvent.LeadershipGained.class).size());
  }

  @Test
  @DisplayName("Raft 5.1: a follower refuses a TimeoutNow request from an earlier term")
  void oldTerm() {
    MachineDriver b = MachineDriver.following(5, "b", "a", "c");

    assertEquals(Verdict.STALE_TERM, b.timeoutNow("a", 4).header().verdict());
    assertEquals(Role.FOLLOWER, b.role());
    assertEquals(5, b.term());
  }

  @Test
  @DisplayName(
      "Design, section 6: a follower accepts a TimeoutNow request only if the request comes from"
          + " the leader and releases the current term's lease")
  void notTheLeader() {
    MachineDriver b = MachineDriver.following(1, "b", "a", "c");

    PeerReply ofAnother = b.timeoutNow("c", 1);
    PeerReply inTheNameOfTheLeader =
        b.request(new TimeoutNow(b.header("c", 1), new Release("a", 1), Optional.empty()));
    PeerReply ofAnotherTerm =
        b.request(new TimeoutNow(b.header("a", 1), new Release("a", 0), Optional.empty()));

    for (PeerReply reply : List.of(ofAnother, inTheNameOfTheLeader, ofAnotherTerm)) {
      assertEquals(Verdict.UNAVAILABLE, reply.header().verdict());
    }
    assertEquals(Role.FOLLOWER, b.role());
    assertEquals(1, b.term());
  }

  @Test
  @DisplayName(
      "Design, section 4: a successor that has already started the next term refuses a duplicate"
          + " TimeoutNow request")
  void secondTimeoutNowChangesNothing() {
    MachineDriver b = MachineDriver.following(1, "b", "a", "c");
    b.timeoutNow("a", 1);

    assertEquals(Verdict.STALE_TERM, b.timeoutNow("a", 1).header().verdict());
    assertEquals(2, b.term());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 2: a voter ignores a lease release in a vote request unless the"
          + " release is from its current leader and term")
  void otherReleasesAreNotObeyed() {
    MachineDriver c = MachineDriver.following(3, "c", "a", "b");

    PeerReply ofAnotherNode = c.askVote("b", 4, Optional.of(new Release("b", 3)));
    PeerReply ofAnotherTerm = c.askVote("b", 4, Optional.of(new Release("a", 2)));

    assertEquals(Verdict.LEADER_ALIVE, ofAnotherNode.header().verdict());
    assertEquals(Verdict.LEADER_ALIVE, ofAnotherTerm.header().verdict());
    assertEquals(3, c.term());
  }

  @Test
  @DisplayName(
      "Design, section 4: a successor discards the old leader's lease release when it receives"
          + " a heartbeat from another leader")
  void releaseIsForgotten() {
    MachineDriver b = MachineDriver.following(1, "b", "a", "c");
    b.timeoutNow("a", 1);
    b.heartbeat("c", 3);
    b.untilPreCandidate();

    b.grantPreVote("a");

    assertTrue(
        b.calls(VoteRequest.class).stream().allMatch(request -> request.release().isEmpty()));
    assertEquals(4, b.term());
  }
}
