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
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.ReplyHeader.LeaderHint;
import io.github.election4j.wire.Verdict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A leader that a node knows only from the replies of others: design, section 3 rule 4. */
class HearsayTest {

  private static final long TERM = 3;

  /** A pre-candidate that has been told once that "d" leads. "d" sends no further message. */
  private static MachineDriver toldOfLeader(String self, String other) {
    MachineDriver node = MachineDriver.following(TERM, self, "d", other).untilPreCandidate();
    Hints hints =
        new Hints(Optional.of(new LeaderHint(TERM, "d")), Optional.empty(), Optional.empty());
    node.refuse(
        other, node.lastCall(other, PreVoteRequest.class), Verdict.LEADER_ALIVE, TERM, hints);
    assertEquals("d", node.view().leader().orElseThrow().id());
    return node;
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 11: after a pause, a node grants a pre-vote immediately if it has"
          + " heard about the leader only from a peer")
  void lateNodeGrants() {
    MachineDriver a = toldOfLeader("a", "b");
    a.standStill(10_000);

    assertTrue(a.askPreVote("b", TERM + 1).granted());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 4: a node that has heard about the leader only from a peer does not"
          + " include the leader in a pre-vote refusal")
  void isNotPassedOn() {
    MachineDriver a = toldOfLeader("a", "b");

    PeerReply refusal = a.askPreVote("b", TERM);

    assertEquals(Verdict.TERM_NOT_NEWER, refusal.header().verdict());
    assertEquals(Optional.empty(), refusal.header().hints().leader());
  }

  /** In a process with many campaigns, timers are late while pre-votes wait for their turn. */
  @Test
  @DisplayName(
      "Two nodes whose timers always fire late still start an election if they have heard about the"
          + " leader only from peers")
  void lateNodesElect() {
    MachineDriver a = toldOfLeader("a", "b");
    MachineDriver b = toldOfLeader("b", "a");

    for (int turn = 0; turn < 100 && a.term() == TERM && b.term() == TERM; turn++) {
      askLate(a, "a", b, "b");
      askLate(b, "b", a, "a");
    }

    assertTrue(a.role() == Role.CANDIDATE || b.role() == Role.CANDIDATE);
  }

  private static void askLate(
      MachineDriver asking, String askingId, MachineDriver voter, String voterId) {
    asking.pass(MachineDriver.MAX_ELECTION);
    voter.standStill(MachineDriver.MAX_ELECTION);
    PreVoteRequest request = asking.lastCall(voterId, PreVoteRequest.class);
    PeerReply reply = voter.askPreVote(askingId, request.proposedTerm());
    ReplyHeader header =
        new ReplyHeader(
            asking.peer(voterId),
            TERM,
            request.header().round(),
            reply.header().verdict(),
            reply.header().hints());
    asking.reply(request, new PeerReply.PreVoteReply(header));
  }

  @Test
  @DisplayName(
      "A follower does not identify the leader in its replies if the leader has stopped sending"
          + " heartbeats or is suspected to have crashed")
  void namesNoLostLeader() {
    MachineDriver silent =
        MachineDriver.following(3, "b", "a", "c").standStill(MachineDriver.MIN_ELECTION);
    MachineDriver suspecting = MachineDriver.following(3, "b", "a", "c");
    suspecting.step(new Input.EligibilityChanged(false));
    suspecting.step(new Input.PeerSuspected("a"));

    for (MachineDriver b : List.of(silent, suspecting)) {
      assertEquals(Optional.empty(), b.askPreVote("c", 3).header().hints().leader());
    }
  }

  @Test
  @DisplayName(
      "A member that heard about the leader from a peer considers the leader unknown once that"
          + " peer's replies no longer identify a leader")
  void hintIsWithdrawn() {
    MachineDriver b = MachineDriver.following(3, "b", "a", "c").untilPreCandidate();
    PeerRequest request = b.lastCall("c", PeerRequest.PreVoteRequest.class);
    ReplyHeader.Hints named =
        new ReplyHeader.Hints(
            Optional.of(new ReplyHeader.LeaderHint(3, "a")), Optional.empty(), Optional.empty());
    b.refuse("c", request, Verdict.LEADER_ALIVE, 3, named);
    assertEquals("a", b.view().leader().orElseThrow().id());

    b.refuse("c", request, Verdict.TERM_NOT_NEWER, 3);

    assertEquals(Optional.empty(), b.view().leader());
  }
}
