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
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.PeerRequest.VoteRequest;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.VoteRecord.Ballot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * A write completes asynchronously, like a call to a peer (design, section 3). These tests check
 * what waits for the write, what does not, and what happens while the disk hangs.
 */
@DisplayName("The state machine with a slow disk")
class SlowDiskTest {

  private static MachineDriver preCandidate(String... ids) {
    return MachineDriver.of(ids).untilPreCandidate();
  }

  private static void take(MachineDriver a, PeerRequest request) {
    a.step(new Input.RequestReceived(0, request, Input.Caller.UNKNOWN));
  }

  private static void askVote(MachineDriver a, String from, long term) {
    long promise = MachineDriver.PROMISE * MachineDriver.MILLISECOND;
    take(a, new VoteRequest(a.header(from, term), a.configuration(), promise, Optional.empty()));
  }

  private static void heartbeat(MachineDriver a, String from, long term) {
    heartbeat(a, from, term, Optional.empty());
  }

  private static void heartbeat(
      MachineDriver a, String from, long term, Optional<Configuration> configuration) {
    long promise = MachineDriver.PROMISE * MachineDriver.MILLISECOND;
    take(
        a,
        new Heartbeat(
            a.header(from, term),
            promise,
            configuration.orElse(a.configuration()).id(),
            configuration));
  }

  private static NodeView published(MachineDriver a) {
    return a.effects(Effect.Publish.class).getLast().view();
  }

  // ---- what waits

  @Test
  @DisplayName("A voter sends its vote only after the vote is durable on disk")
  void voteWaits() {
    MachineDriver a = MachineDriver.of("a", "b", "c").withSlowDisk();

    askVote(a, "b", 1);
    assertTrue(a.every(Effect.Respond.class).isEmpty());

    a.diskAnswers();
    assertTrue(a.only(Effect.Respond.class).reply().granted());
  }

  @Test
  @DisplayName(
      "A slow disk write does not extend a follower's election timeout if the write does not"
          + " contain a vote")
  void timeoutWithoutVote() {
    MachineDriver a = MachineDriver.of("a", "b", "c").withSlowDisk();
    heartbeat(a, "b", 3);
    a.pass(MachineDriver.MIN_ELECTION - 1);

    a.diskAnswers();
    a.pass(MachineDriver.MAX_ELECTION - MachineDriver.MIN_ELECTION + 1);

    assertEquals(Role.PRE_CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "A node does not reveal a new term in replies or in its published state until the term"
          + " is on disk")
  void termWaits() {
    MachineDriver a = MachineDriver.of("a", "b", "c").withSlowDisk();

    heartbeat(a, "b", 3);
    assertTrue(a.every(Effect.Respond.class).isEmpty());
    assertEquals(0, published(a).term());
    take(a, new PeerRequest.PreVoteRequest(a.header("c", 3), 4, a.configuration()));
    assertTrue(a.every(Effect.Respond.class).isEmpty());

    a.diskAnswers();
    assertEquals(2, a.every(Effect.Respond.class).size());
    assertEquals(3, published(a).term());
  }

  @Test
  @DisplayName(
      "A node's published state matches the events that it has emitted, even while a later"
          + " term is being written to disk")
  void viewFollowsEvents() {
    MachineDriver a = preCandidate("a", "b", "c").withSlowDisk();
    heartbeat(a, "b", 3);
    heartbeat(a, "c", 4);

    a.diskAnswers();
    assertEquals(Role.FOLLOWER, a.events(ElectionEvent.RoleChanged.class).getLast().to());
    NodeView shown = published(a);
    a.diskAnswers();

    assertEquals(Role.FOLLOWER, shown.role());
    assertEquals(3, shown.term());
    assertEquals(4, published(a).term());
  }

  @Test
  @DisplayName("A candidate requests votes while its own vote is being written")
  void questionsDoNotWait() {
    MachineDriver a = preCandidate("a", "b", "c").withSlowDisk();

    a.grantPreVote("b");

    assertEquals(List.of("b", "c"), a.asked(VoteRequest.class));
    assertEquals(new Ballot(1, Optional.of("a")), a.only(Effect.Persist.class).record().ballot());
  }

  @Test
  @DisplayName(
      "A candidate that raises its incarnation number requests votes again only after the new"
          + " number is on disk")
  void laterStartWaits() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c").withSlowDisk();
    VoteRequest asked = a.lastCall("c", VoteRequest.class);
    Optional<Long> later = Optional.of(a.machine().sender().incarnation());
    ReplyHeader.Hints hints = new ReplyHeader.Hints(Optional.empty(), Optional.empty(), later);
    a.refuse("c", asked, Verdict.STALE_INCARNATION, 1, hints);

    // Retries must not queue up during the write, or they would all be sent at once afterwards.
    for (int again = 0; again < 3; again++) {
      a.pass(MachineDriver.HEARTBEAT);
      assertEquals(List.of(), a.every(Effect.Call.class));
    }

    a.diskAnswers();
    assertEquals(List.of("b", "c"), a.asked(VoteRequest.class));
    a.grantVote("b", 0);
    assertEquals(Role.LEADER, a.role());
  }

  @Test
  @DisplayName("A candidate does not lead before its own vote is durable")
  void ownVoteCountsWhenDurable() {
    MachineDriver a = preCandidate("a", "b", "c").withSlowDisk();
    a.grantPreVote("b");

    a.grantVote("b", 0);
    assertEquals(Role.CANDIDATE, a.role());
    a.grantVote("c", 0);
    assertEquals(Role.CANDIDATE, a.role());

    a.diskAnswers();
    assertEquals(Role.LEADER, a.role());
    assertTrue(a.isActive());
  }

  @Test
  @DisplayName(
      "A new leader whose own vote is on disk emits LeadershipGained without waiting for the"
          + " next disk write")
  void winnerDoesNotWaitForItsConfiguration() {
    MachineDriver a = preCandidate("a", "b", "c");
    a.grantPreVote("b");
    a.withSlowDisk();

    a.grantVote("b", 0);

    assertEquals(1, a.events(ElectionEvent.LeadershipGained.class).size());
    assertEquals(List.of("b", "c"), a.asked(Heartbeat.class));
    assertEquals(
        new ConfigurationId(1, 2), a.only(Effect.Persist.class).record().configuration().id());
  }

  @Test
  @DisplayName(
      "A new leader's configuration takes effect only when it is durable, even if peers have"
          + " already confirmed the configuration")
  void winnersConfigurationIsNotInForce() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c");
    a.pass(MachineDriver.HEARTBEAT);
    a.refuse("b", a.lastCall("b", Heartbeat.class), Verdict.STALE_TERM, 5);
    a.untilPreCandidate().grantPreVote("b");
    a.withSlowDisk();
    a.grantVote("b", 0);
    a.acknowledge("b");
    a.acknowledge("c");
    assertTrue(a.isActive());

    a.step(new Input.MembersProposed(MachineDriver.membersOf("a", "b", "c")));
    assertTrue(a.every(Effect.MembersProgress.class).isEmpty());

    a.diskAnswers();
    assertEquals(Effect.MembersOutcome.DONE, a.only(Effect.MembersProgress.class).outcome());
  }

  @Test
  @DisplayName("A follower confirms a configuration only when that configuration is durable")
  void confirmationWaits() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    a.heartbeat("b", 1);
    a.withSlowDisk();
    Configuration newer = a.configuration().withId(new ConfigurationId(1, 3));

    heartbeat(a, "b", 1, Optional.of(newer));
    assertTrue(a.every(Effect.Respond.class).isEmpty());
    heartbeat(a, "b", 1, Optional.of(newer));
    PeerReply.HeartbeatReply meanwhile =
        (PeerReply.HeartbeatReply) a.only(Effect.Respond.class).reply();
    assertTrue(meanwhile.granted());
    assertFalse(meanwhile.configurationId().equals(newer.id()));

    a.diskAnswers();
    PeerReply.HeartbeatReply first =
        (PeerReply.HeartbeatReply) a.only(Effect.Respond.class).reply();
    assertEquals(newer.id(), first.configurationId());
  }

  @Test
  @DisplayName(
      "A leader neither publishes nor sends a membership change before the change is durable")
  void changeOfMembersWaits() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c").withSlowDisk();
    ConfigurationId before = a.configuration().id();

    a.step(new Input.MembersProposed(MachineDriver.membersOf("a", "b", "c", "d")));
    assertEquals(before, a.configuration().id());
    a.pass(MachineDriver.HEARTBEAT);
    assertEquals(List.of("b", "c"), a.asked(Heartbeat.class));

    a.diskAnswers();
    assertTrue(a.configuration().id().isNewerThan(before));
    assertEquals(List.of("b", "c", "d"), a.asked(Heartbeat.class));
  }

  @Test
  @DisplayName("A leader postpones a hand-over while a new configuration is being written to disk")
  void handOverWaits() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c").withSlowDisk();
    a.step(new Input.MembersProposed(MachineDriver.membersOf("a", "b", "c", "d:observer")));

    a.step(new Input.ResignRequested(Optional.empty()));
    a.pass(MachineDriver.HEARTBEAT);
    a.acknowledge("b");
    assertTrue(a.isActive());

    a.diskAnswers();
    assertTrue(a.isActive());
    a.acknowledge("b");
    assertFalse(a.isActive());
    assertEquals(1, a.every(Effect.EndTasks.class).size());
  }

  // ---- inputs during a write

  @Test
  @DisplayName(
      "At most one disk write is in progress at a time, and all later changes go into the"
          + " next write")
  void oneWriteAtATime() {
    MachineDriver a = MachineDriver.of("a", "b", "c").withSlowDisk();
    heartbeat(a, "b", 1);
    assertEquals(1, a.only(Effect.Persist.class).record().ballot().term());
    heartbeat(a, "b", 2);
    heartbeat(a, "c", 3);
    assertTrue(a.every(Effect.Persist.class).isEmpty());

    a.diskAnswers();

    assertEquals(3, a.only(Effect.Persist.class).record().ballot().term());
    assertEquals(1, a.only(Effect.Respond.class).reply().header().term());
    a.diskAnswers();
    assertEquals(2, a.every(Effect.Respond.class).size());
    assertTrue(a.every(Effect.Persist.class).isEmpty());
  }

  @Test
  @DisplayName(
      "A voter restarts its election timeout when it finally sends its vote after a slow disk"
          + " write")
  void voterWaitsAgain() {
    MachineDriver a = MachineDriver.of("a", "b", "c").withSlowDisk();
    askVote(a, "b", 1);
    a.pass(MachineDriver.MIN_ELECTION - 1);
    a.diskAnswers();

    a.pass(MachineDriver.MIN_ELECTION - 1);

    assertEquals(Role.FOLLOWER, a.role());
  }

  @Test
  @DisplayName(
      "A candidate still wins if writing its own vote takes as long as the shortest"
          + " election timeout")
  void electsWithTheSlowestDisk() {
    MachineDriver a = preCandidate("a", "b", "c").withSlowDisk();
    a.grantPreVote("b");
    a.pass(MachineDriver.MIN_ELECTION);
    a.diskAnswers();

    a.grantVote("b", 0);

    assertEquals(Role.LEADER, a.role());
    assertFalse(a.isActive());
    a.acknowledge("b");
    assertTrue(a.isActive());
  }

  @Test
  @DisplayName(
      "A candidate stays in the same term while its own vote is being written, however long"
          + " the write takes")
  void candidateWaitsForItsDisk() {
    MachineDriver a = preCandidate("a", "b", "c").withSlowDisk();
    a.grantPreVote("b");

    a.pass(10 * MachineDriver.MAX_ELECTION);
    assertEquals(Role.CANDIDATE, a.role());
    assertEquals(1, a.term());

    a.diskAnswers();
    a.grantVote("b", 0);
    assertEquals(Role.LEADER, a.role());
  }

  // ---- a disk that hangs

  @Test
  @DisplayName(
      "A leader whose lease expires steps down and emits LeadershipLost without waiting for a"
          + " pending disk write")
  void lossDoesNotWait() {
    MachineDriver a = preCandidate("a", "b", "c");
    a.grantPreVote("b");
    a.withSlowDisk();
    a.grantVote("b", 0);
    assertTrue(a.isActive());

    a.pass(3 * MachineDriver.HEARTBEAT);

    assertEquals(Role.FOLLOWER, a.role());
    assertEquals(Role.FOLLOWER, published(a).role());
    assertFalse(published(a).lease().held());
    assertEquals(1, a.events(ElectionEvent.LeadershipLost.class).size());
  }

  @Test
  @DisplayName(
      "A leader that receives a higher term emits LeadershipLost without waiting for the term"
          + " to be written to disk")
  void lossByAHigherTermDoesNotWait() {
    MachineDriver a = MachineDriver.leading("a", "b", "c").withSlowDisk();

    heartbeat(a, "b", 5);

    assertFalse(published(a).lease().held());
    assertEquals(1, a.events(ElectionEvent.LeadershipLost.class).size());
    assertTrue(a.every(Effect.Respond.class).isEmpty());
  }

  @Test
  @DisplayName(
      "While its disk hangs, a node queues a bounded number of replies and does not queue"
          + " outgoing requests")
  void whatWaitsIsBounded() {
    MachineDriver a = MachineDriver.of("a", "b", "c").withSlowDisk();
    long refused = 0;
    for (int i = 0; i < 2_000; i++) {
      heartbeat(a, "b", 1);
      refused += a.every(Effect.Respond.class).size();
    }
    a.pass(20 * MachineDriver.MAX_ELECTION);

    assertTrue(refused >= 900, "refused: " + refused);
    assertEquals(Role.FOLLOWER, a.role());
    assertEquals(Verdict.UNAVAILABLE, lastReply(a).header().verdict());
    List<Effect> released = a.diskAnswers();
    assertTrue(released.stream().noneMatch(Effect.Call.class::isInstance));
  }

  private static PeerReply lastReply(MachineDriver a) {
    heartbeat(a, "b", 1);
    return a.only(Effect.Respond.class).reply();
  }

  @Test
  @DisplayName(
      "When a node is closed, it refuses the requests that are waiting for a disk write, and"
          + " ignores the completion of the write")
  void answersAfterTheEnd() {
    MachineDriver a = MachineDriver.of("a", "b", "c").withSlowDisk();
    heartbeat(a, "b", 4);

    a.step(new Input.CloseRequested());
    assertEquals(Verdict.UNAVAILABLE, a.only(Effect.Respond.class).reply().header().verdict());
    assertEquals(0, a.only(Effect.Respond.class).reply().header().term());
    assertEquals(List.of(), a.diskAnswers());
    assertEquals(Role.CLOSED, a.role());
  }
}
