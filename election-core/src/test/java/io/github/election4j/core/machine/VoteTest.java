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
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.VoteRecord.Ballot;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Giving votes: Raft 5.2 and figure 2; design, section 3 rule 2. */
class VoteTest {

  @Test
  @DisplayName(
      "Raft 5.2: a server votes for at most one candidate per term, on a first-come, first-served"
          + " basis")
  void firstComeFirstServed() {
    MachineDriver a = MachineDriver.of("a", "b", "c");

    assertTrue(a.askVote("b", 1).granted());
    assertEquals(Verdict.TERM_NOT_NEWER, a.askVote("c", 1).header().verdict());
    assertEquals(new Ballot(1, Optional.of("b")), a.durable().orElseThrow().ballot());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 2: a voter repeats its vote for the same candidate in the same term")
  void repeatedVote() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    a.askVote("b", 1);

    assertTrue(a.askVote("b", 1).granted());
    assertEquals(1, a.term());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 2: a voter does not repeat its vote for another incarnation"
          + " of the candidate")
  void notToAnotherStart() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    a.askVote("b", 1);
    Sender another = new Sender("b", 2, a.peer("b").identity());

    PeerReply second =
        a.request(
            new PeerRequest.VoteRequest(
                new RequestHeader(another, 1, 1), a.configuration(), 1, Optional.empty()));

    assertEquals(Verdict.TERM_NOT_NEWER, second.header().verdict());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 2: a node that entered its current term without voting refuses"
          + " to vote in that term (section 5 rule 8)")
  void noVoteInOwnTerm() {
    MachineDriver a = MachineDriver.following(1, "a", "b", "c");
    a.pass(MachineDriver.MIN_ELECTION);

    assertEquals(Verdict.TERM_NOT_NEWER, a.askVote("c", 1).header().verdict());
    assertEquals(Optional.empty(), a.durable().orElseThrow().ballot().vote());
  }

  @Test
  @DisplayName(
      "Raft 5.2: a candidate has voted for itself, so it refuses other candidates in that term")
  void candidateVotedForItself() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c");

    assertFalse(a.askVote("b", 1).granted());
    assertEquals(Role.CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "Raft 5.2: a candidate votes for another candidate that has a newer term, and becomes a"
          + " follower")
  void candidateYieldsToNewerTerm() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c");

    assertTrue(a.askVote("b", 2).granted());
    assertEquals(Role.FOLLOWER, a.role());
    assertEquals(2, a.term());
  }

  @Test
  @DisplayName("Thesis 4.2.3: a server with a live leader neither votes nor changes its term")
  void stickyWhileLeaderIsHeard() {
    MachineDriver a = MachineDriver.following(1, "a", "b", "c");
    a.pass(MachineDriver.MIN_ELECTION - 1);

    PeerReply reply = a.askVote("c", 2);

    assertEquals(Verdict.LEADER_ALIVE, reply.header().verdict());
    assertEquals(1, a.term());
    assertEquals("b", reply.header().hints().leader().orElseThrow().id());
  }

  @Test
  @DisplayName("Raft 5.2: granting a vote restarts the voter's election timeout")
  void grantedVoteRestartsTheTimeout() {
    MachineDriver a = MachineDriver.of("a", "b", "c");

    for (long term = 1; term < 20; term++) {
      a.pass(MachineDriver.MIN_ELECTION - 1);
      assertTrue(a.askVote("b", term).granted());
    }

    assertEquals(Role.FOLLOWER, a.role());
    assertTrue(a.events(ElectionEvent.RoleChanged.class).isEmpty());
  }

  @Test
  @DisplayName("Raft 5.2: a refused vote request does not restart the election timeout")
  void refusedVoteDoesNotRestartTheTimeout() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    a.askVote("b", 1);

    for (int i = 0; i < 30 && a.role() == Role.FOLLOWER; i++) {
      a.pass(10);
      a.askVote("c", 1);
    }

    assertEquals(Role.PRE_CANDIDATE, a.role());
  }

  @Test
  @DisplayName("Design, section 3 rule 2: a voter refuses a candidate that is an observer")
  void observerIsNoCandidate() {
    MachineDriver a = MachineDriver.of("a", "b", "o:observer");

    assertEquals(Verdict.NOT_ELIGIBLE, a.askVote("o", 1).header().verdict());
    assertEquals(Optional.empty(), a.durable().flatMap(record -> record.ballot().vote()));
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 5: a voter refuses votes and pre-votes to a member with priority 0")
  void witnessIsNoCandidate() {
    MachineDriver a = MachineDriver.of("a", "b", "w:0");

    assertEquals(Verdict.NOT_ELIGIBLE, a.askVote("w", 1).header().verdict());
    assertEquals(Verdict.NOT_ELIGIBLE, a.askPreVote("w", 2).header().verdict());
  }

  @Test
  @DisplayName("Design, section 3 rule 5: a member with priority 0 votes but never campaigns")
  void witnessVotesAndNeverCampaigns() {
    MachineDriver w = MachineDriver.of("w:0", "a", "b");

    w.pass(10 * MachineDriver.MAX_ELECTION);
    assertTrue(w.askVote("a", 1).granted());
    w.heartbeat("a", 1);
    assertEquals(Verdict.NOT_ELIGIBLE, w.timeoutNow("a", 1).header().verdict());
    assertEquals(Role.FOLLOWER, w.role());
    assertTrue(w.events(ElectionEvent.RoleChanged.class).isEmpty());
  }

  @Test
  @DisplayName("Design, section 3: an observer does not vote, but accepts the leader's heartbeats")
  void observerDoesNotVote() {
    MachineDriver o = MachineDriver.of("o:observer", "a", "b");

    assertEquals(Verdict.NOT_A_VOTER, o.askVote("a", 1).header().verdict());
    assertTrue(o.heartbeat("b", 2).granted());
    assertEquals("b", o.view().leader().orElseThrow().id());
    assertEquals(Role.OBSERVER, o.pass(10 * MachineDriver.MAX_ELECTION).role());
  }

  @Test
  @DisplayName(
      "Design, section 5: a voter refuses a candidate with an older configuration, and replies with"
          + " the newer configuration")
  void olderConfigurationIsRefused() {
    MachineDriver a = MachineDriver.leading("a", "b", "c");
    a.pass(MachineDriver.MAX_ELECTION);
    Configuration older = a.configuration().withId(ConfigurationId.FIRST);

    PeerReply reply =
        a.request(new PeerRequest.VoteRequest(a.header("b", 2), older, 1, Optional.empty()));

    assertEquals(Verdict.CONFIGURATION_OLDER, reply.header().verdict());
    assertEquals(Optional.of(a.configuration()), reply.header().hints().configuration());
  }

  @Test
  @DisplayName(
      "Design, section 5: a voter with an outdated configuration evaluates a vote request"
          + " against the candidate's newer configuration")
  void voterLearnsThatItIsOne() {
    MachineDriver a = MachineDriver.of("a:observer", "b", "c");
    Configuration newer = a.changed(3, 2, "a", "b", "c");

    PeerReply reply =
        a.request(new PeerRequest.VoteRequest(a.header("b", 4), newer, 1, Optional.empty()));

    assertTrue(reply.granted());
    assertEquals(Role.FOLLOWER, a.role());
    assertEquals(newer, a.configuration());
    assertEquals(new Ballot(4, Optional.of("b")), a.durable().orElseThrow().ballot());
  }

  @Test
  @DisplayName(
      "Design, section 5 rule 7: a node that installs a configuration raises its term to"
          + " the configuration's term in the same write")
  void installingRaisesTheTerm() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    Configuration newer = a.configuration().withId(new ConfigurationId(3, 1));

    assertTrue(a.request(new PeerRequest.PreVoteRequest(a.header("b", 3), 4, newer)).granted());

    Effect.Persist write = a.only(Effect.Persist.class);
    assertEquals(3, write.record().ballot().term());
    assertEquals(newer, write.record().configuration());
    assertTrue(a.position(Effect.Persist.class) < a.position(Effect.Respond.class));
  }
}
