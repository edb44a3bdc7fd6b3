/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static io.github.election4j.core.machine.MachineDriver.MILLISECOND;
import static io.github.election4j.core.machine.MachineDriver.PROMISE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Input.HeartbeatsAcked.Beat;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Heartbeats: Raft 5.2; design, sections 3 and 5. */
class HeartbeatTest {

  @Test
  @DisplayName("Raft 5.2: a leader sends periodic heartbeats to all other members")
  void periodic() {
    MachineDriver a = MachineDriver.leading("a", "b", "c");

    for (int round = 0; round < 10; round++) {
      a.pass(MachineDriver.HEARTBEAT);
      assertEquals(List.of("b", "c"), a.asked(PeerRequest.Heartbeat.class));
      a.acknowledge("b");
    }
  }

  @Test
  @DisplayName("Raft 5.2: a server stays a follower for as long as it receives heartbeats")
  void followersStay() {
    MachineDriver a = MachineDriver.of("a", "b", "c");

    for (int beat = 0; beat < 100; beat++) {
      assertTrue(a.heartbeat("b", 1).granted());
      a.pass(MachineDriver.MIN_ELECTION - 1);
    }

    assertEquals(Role.FOLLOWER, a.role());
    assertTrue(a.events(ElectionEvent.RoleChanged.class).isEmpty());
  }

  @Test
  @DisplayName(
      "Raft 5.1: a follower rejects a heartbeat with a lower term, and does not reset its"
          + " election timeout")
  void lowerTermKeepsNobodyQuiet() {
    MachineDriver a = MachineDriver.following(5, "a", "b", "c");

    for (int beat = 0; beat < 40; beat++) {
      assertEquals(Verdict.STALE_TERM, a.heartbeat("c", 4).header().verdict());
      a.pass(10);
    }

    assertEquals(Role.PRE_CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "Design, section 3: a follower emits one LeaderElected event when it finds a leader, and"
          + " another when it loses the leader")
  void leaderIsAnnounced() {
    MachineDriver a = MachineDriver.of("a", "b", "c");

    a.heartbeat("b", 1);
    a.heartbeat("b", 1);
    a.pass(MachineDriver.MAX_ELECTION);

    List<Optional<String>> leaders =
        a.events(ElectionEvent.LeaderElected.class).stream()
            .map(event -> event.leader().map(leader -> leader.id()))
            .toList();
    assertEquals(List.of(Optional.of("b"), Optional.empty()), leaders);
  }

  @Test
  @DisplayName(
      "Design, section 5: a leader includes the configuration in its heartbeats until the follower"
          + " has confirmed that configuration")
  void carriesConfigurationUntilConfirmed() {
    MachineDriver a = MachineDriver.leading("a", "b", "c");
    PeerRequest.Heartbeat first = a.lastCall("b", PeerRequest.Heartbeat.class);
    Configuration written = a.configuration();

    a.acknowledge("b");
    a.acknowledge("b");
    a.pass(MachineDriver.HEARTBEAT);

    assertEquals(Optional.of(written), first.configuration());
    assertEquals(Optional.empty(), a.lastCall("b", PeerRequest.Heartbeat.class).configuration());
    assertEquals(
        Optional.of(a.configuration()),
        a.lastCall("c", PeerRequest.Heartbeat.class).configuration());
  }

  @Test
  @DisplayName(
      "Design, section 5: a follower writes a configuration to disk before it confirms the"
          + " configuration in a reply")
  void confirmationIsDurable() {
    MachineDriver b = MachineDriver.of("b", "a", "c");
    MachineDriver a = MachineDriver.leading("a", "b", "c");

    PeerReply reply = b.request(a.lastCall("b", PeerRequest.Heartbeat.class));

    assertEquals(a.configurationId(), ((PeerReply.HeartbeatReply) reply).configurationId());
    assertEquals(a.configuration(), b.durable().orElseThrow().configuration());
    assertTrue(b.position(Effect.Persist.class) < b.position(Effect.Respond.class));
  }

  private static PeerRequest.Heartbeat heartbeatOf(MachineDriver a, RequestHeader header) {
    return new PeerRequest.Heartbeat(
        header,
        MachineDriver.PROMISE * MachineDriver.MILLISECOND,
        a.configurationId(),
        Optional.empty());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 10: a follower refuses replays of a dead leader's last heartbeat")
  void sentAgainForEver() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    PeerRequest.Heartbeat last = heartbeatOf(a, a.header("b", 1));
    assertTrue(a.request(last).granted());

    a.untilPreCandidate();
    for (int again = 0; again < 20; again++) {
      assertEquals(Verdict.ALREADY_HEARD, a.request(last).header().verdict());
      a.pass(10);
    }

    assertEquals(Role.PRE_CANDIDATE, a.role());
    assertEquals(Optional.empty(), a.view().leader());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 10: a follower refuses a heartbeat that arrives after a newer"
          + " heartbeat, and keeps its state")
  void overtaken() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    PeerRequest.Heartbeat earlier = heartbeatOf(a, a.header("b", 1));
    a.heartbeat("b", 1);
    NodeView before = a.view();

    PeerReply reply = a.request(earlier);

    assertEquals(Verdict.ALREADY_HEARD, reply.header().verdict());
    assertEquals(earlier.header().round(), reply.header().round());
    assertEquals(before, a.view());
    assertEquals(List.of(), a.every(Effect.Persist.class));
    assertTrue(a.heartbeat("b", 1).granted());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 10: a follower accepts a lower heartbeat round number from a new"
          + " or restarted leader")
  void countedFromTheFirst() {
    MachineDriver a = MachineDriver.of("a", "b", "c").identified("a", "b", "c");
    a.request(heartbeatOf(a, new RequestHeader(a.peer("b"), 1, 900)));
    a.pass(MachineDriver.MIN_ELECTION);
    Sender later = new Sender("b", 2, a.peer("b").identity());

    assertTrue(a.request(heartbeatOf(a, new RequestHeader(later, 2, 1))).granted());
    assertTrue(a.request(heartbeatOf(a, new RequestHeader(a.peer("c"), 3, 1))).granted());
  }

  @Test
  @DisplayName("Design, section 3 rule 10: a leader ignores the refusal of a duplicate heartbeat")
  void leaderMindsNoRepetition() {
    MachineDriver a = MachineDriver.leading("a", "b", "c");
    for (int beat = 0; beat < 10; beat++) {
      a.pass(MachineDriver.HEARTBEAT);
      PeerRequest.Heartbeat sent = a.lastCall("b", PeerRequest.Heartbeat.class);
      a.acknowledge("b", sent);
      NodeView before = a.view();
      a.refuse("b", sent, Verdict.ALREADY_HEARD, a.term());
      assertEquals(before, a.view());
    }
    assertTrue(a.isActive());
  }

  /** Confirmations by these peers of a repetition, sent now, of the latest heartbeat. */
  private static Input.HeartbeatsAcked answeredAgain(MachineDriver a, String... peers) {
    return new Input.HeartbeatsAcked(
        Stream.of(peers)
            .collect(
                Collectors.toMap(
                    peer -> peer,
                    peer ->
                        new Beat(
                            a.lastCall(peer, PeerRequest.Heartbeat.class).header().round(),
                            PROMISE * MILLISECOND,
                            a.nowNanos()))));
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 16: a follower does not time out while its transport confirms"
          + " heartbeats on its behalf")
  void heardAgain() {
    MachineDriver a = MachineDriver.following(5, "a", "b", "c");

    for (int beat = 0; beat < 100; beat++) {
      a.pass(MachineDriver.MIN_ELECTION - 1);
      a.step(new Input.LeaderHeard(a.nowNanos()));
    }

    assertEquals(Role.FOLLOWER, a.role());
    assertEquals("b", a.view().leader().orElseThrow().id());
    assertEquals(Verdict.LEADER_ALIVE, a.askPreVote("c", 6).header().verdict());
    a.pass(MachineDriver.MAX_ELECTION);
    assertEquals(Role.PRE_CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 16: when a follower's transport confirms a heartbeat automatically,"
          + " the follower's lease grant is renewed in full")
  void promisesAgain() {
    MachineDriver a = MachineDriver.following(5, "a", "b", "c");
    a.heartbeat("b", 5, MachineDriver.MIN_ELECTION + 40);
    a.pass(100);
    a.step(new Input.LeaderHeard(a.nowNanos()));

    a.standStill(MachineDriver.MIN_ELECTION);

    assertEquals(40 * MachineDriver.MILLISECOND, a.askVote("c", 6).remainingPromiseNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 16: a node fails if its transport reports an automatic heartbeat"
          + " reply while the node has no leader")
  void nothingToHearAgain() {
    MachineDriver a = MachineDriver.following(5, "a", "b", "c");
    a.askVote("c", 6, Optional.of(new PeerRequest.Release("b", 5)));

    a.step(new Input.LeaderHeard(a.nowNanos()));

    assertEquals(Role.FAILED, a.role());
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 16: when the transport resends a heartbeat and a quorum confirms"
          + " it, the lease is renewed from the send time")
  void answersAgain() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c");
    a.pass(MachineDriver.HEARTBEAT - 10);
    Input answer = answeredAgain(a, "b");
    a.pass(9);

    a.step(answer);

    long sentNanos = a.nowNanos() - 9 * MachineDriver.MILLISECOND;
    long lease = MachineDriver.settings(Activation.WHEN_EXCLUSIVE, 1).leaseNanos();
    assertEquals(sentNanos + lease, a.view().lease().untilNanos());
    // This confirms a heartbeat whose reply was not accepted, such as a reply from a wiped disk.
    a.pass(1);
    a.step(
        new Input.HeartbeatsAcked(
            Map.of("b", new Beat(1_000, PROMISE * MILLISECOND, a.nowNanos()))));
    assertEquals(sentNanos + lease, a.view().lease().untilNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 16: the state machine does not send heartbeats while the transport"
          + " resends heartbeats and all peers reply")
  void nothingToSend() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c");
    int sent = a.effects(Effect.Call.class).size();

    for (int beat = 0; beat < 20; beat++) {
      a.step(answeredAgain(a, "b", "c"));
      a.pass(MachineDriver.HEARTBEAT);
    }
    assertEquals(sent, a.effects(Effect.Call.class).size());
    assertTrue(a.isActive());

    a.step(answeredAgain(a, "b"));
    a.pass(MachineDriver.HEARTBEAT);
    assertEquals(List.of("b", "c"), a.asked(PeerRequest.Heartbeat.class));
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 16: a leader that hands over keeps sending heartbeats until its"
          + " tasks have finished")
  void handOverEndsRepetition() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c");
    a.step(answeredAgain(a, "b", "c"));

    a.step(new Input.ResignRequested(Optional.empty()));
    a.pass(MachineDriver.HEARTBEAT);

    assertEquals(List.of("b", "c"), a.asked(PeerRequest.Heartbeat.class));
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 16: during a membership change, the state machine sends"
          + " heartbeats itself instead of relying on the transport")
  void changeEndsRepetition() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c");
    a.step(answeredAgain(a, "b", "c"));
    List<Member> wanted = new ArrayList<>(a.members());
    wanted.set(2, wanted.get(2).withPriority(5));
    a.step(new Input.MembersProposed(wanted));
    int sent = a.effects(Effect.Call.class).size();

    a.pass(MachineDriver.HEARTBEAT);

    assertEquals(sent + 2, a.effects(Effect.Call.class).size());
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 16: the transport may postpone the state machine's timer only if"
          + " the timer is used solely for heartbeats")
  void timerMoves() {
    MachineDriver changing = MachineDriver.confirmed("a", "b", "c");
    changing.step(new Input.MembersProposed(MachineDriver.membersOf("a", "b", "c", "d")));
    MachineDriver partingWithOne = MachineDriver.confirmed("a", "b", "c");
    partingWithOne.step(new Input.MembersProposed(MachineDriver.membersOf("a", "b")));
    partingWithOne.acknowledge("b");

    assertTrue(timerSlides(MachineDriver.confirmed("a", "b", "c")));
    assertTrue(timerSlides(MachineDriver.following(5, "a", "b", "c")));
    assertFalse(timerSlides(changing));
    assertFalse(timerSlides(partingWithOne));
    assertFalse(timerSlides(MachineDriver.resigning("a", "b", "c")));
    assertFalse(timerSlides(MachineDriver.confirmed("a", "b:observer")));
  }

  private static boolean timerSlides(MachineDriver node) {
    return node.machine().repetition().timerSlides(node.nowNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 16: the state machine resumes sending heartbeats if a peer stops"
          + " confirming the transport's automatic heartbeats")
  void stoppedSilently() {
    MachineDriver a = MachineDriver.confirmed("a", "b:observer");
    a.step(answeredAgain(a, "b"));
    int sent = a.effects(Effect.Call.class).size();
    a.pass(MachineDriver.MIN_ELECTION);
    assertTrue(a.effects(Effect.Call.class).size() > sent);
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 16: the state machine takes over heartbeats from the transport after"
          + " a non-automatic reply or a failed call")
  void answersOnce() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c");
    PeerRequest.Heartbeat sent = a.lastCall("b", PeerRequest.Heartbeat.class);
    a.step(answeredAgain(a, "b", "c"));
    a.acknowledge("b", sent);
    a.pass(MachineDriver.HEARTBEAT);
    assertEquals(List.of("b", "c"), a.asked(PeerRequest.Heartbeat.class));

    a.step(answeredAgain(a, "b", "c"));
    a.step(new Input.CallFailed("b", sent));
    a.pass(MachineDriver.HEARTBEAT);
    assertEquals(List.of("b", "c"), a.asked(PeerRequest.Heartbeat.class));
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 16: the state machine resumes sending heartbeats if the"
          + " transport reports a confirmation for an unknown round")
  void answerDoesNotCount() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c");
    Beat counts = answeredAgain(a, "b").beats().get("b");

    a.step(
        new Input.HeartbeatsAcked(
            Map.of("b", counts, "c", new Beat(1_000, PROMISE * MILLISECOND, a.nowNanos()))));
    a.pass(MachineDriver.HEARTBEAT);

    assertEquals(List.of("b", "c"), a.asked(PeerRequest.Heartbeat.class));
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 16: the state machine sends a heartbeat soon after the transport"
          + " stops its automatic heartbeats")
  void heartbeatIsDue() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c");
    a.step(answeredAgain(a, "b", "c"));

    a.step(new Input.RepetitionEnded());
    a.passNanos(MachineDriver.HEARTBEAT * MachineDriver.MILLISECOND / 4 - 1);
    assertEquals(List.of(), a.asked(PeerRequest.Heartbeat.class));
    a.passNanos(1);
    assertEquals(List.of("b", "c"), a.asked(PeerRequest.Heartbeat.class));

    a.standStill(MachineDriver.HEARTBEAT / 2);
    a.step(new Input.RepetitionEnded());
    assertEquals(List.of("b", "c"), a.asked(PeerRequest.Heartbeat.class));
    MachineDriver released = MachineDriver.released("a", "b", "c");
    assertEquals(List.of(), released.step(new Input.RepetitionEnded()));
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 16: a follower ignores the HeartbeatsAcked and RepetitionEnded"
          + " inputs")
  void lateAnswer() {
    MachineDriver a = MachineDriver.following(5, "a", "b", "c");
    NodeView before = a.view();

    a.step(
        new Input.HeartbeatsAcked(Map.of("c", new Beat(1, PROMISE * MILLISECOND, a.nowNanos()))));
    a.step(new Input.RepetitionEnded());

    assertEquals(before, a.view());
    assertEquals(List.of(), a.every(Effect.Call.class));
  }
}
