/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static io.github.election4j.core.machine.MachineDriver.HEARTBEAT;
import static io.github.election4j.core.machine.MachineDriver.LEASE;
import static io.github.election4j.core.machine.MachineDriver.MILLISECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import io.github.election4j.ElectionEvent;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Input.HeartbeatsAcked.Beat;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.PeerRequest.Release;
import io.github.election4j.wire.PeerRequest.TimeoutNow;
import io.github.election4j.wire.PeerRequest.VoteRequest;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.VoteRecord.Ballot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** How members ask for, give and count stretched promises: design, section 7. Times are in ms. */
class StretchTest {

  private static final long CEILING = 2_000;
  private static final MachineSettings SETTINGS =
      MachineDriver.settings(Activation.WHEN_EXCLUSIVE, 1).stretchingUpTo(CEILING * MILLISECOND);

  private static MachineDriver started(String... ids) {
    return MachineDriver.of(MachineDriver.membersOf(ids), SETTINGS, Optional.empty());
  }

  /** An active leader with the configured times, whose peers all hold its configuration. */
  private static MachineDriver leading(String... ids) {
    MachineDriver a = started(ids);
    a.elect(a.others().toArray(String[]::new));
    ConfigurationId before;
    do {
      before = a.configurationId();
      a.others().forEach(a::acknowledge);
    } while (!a.configurationId().equals(before));
    return a;
  }

  /** A leader of a, b and c that asks for a promise at the ceiling, which only b has granted. */
  private static MachineDriver stretchedByB() {
    MachineDriver a = leading("a", "b", "c");
    want(a, CEILING);
    a.acknowledge("b");
    a.acknowledge("b");
    assertEquals(lease(CEILING), remaining(a));
    return a;
  }

  private static void want(MachineDriver node, long promise) {
    node.step(new Input.PromiseWanted(promise * MILLISECOND));
  }

  private static Heartbeat last(MachineDriver a, String peer) {
    return a.lastCall(peer, Heartbeat.class);
  }

  private static long asked(MachineDriver a, String peer) {
    return last(a, peer).promiseNanos() / MILLISECOND;
  }

  private static long lease(long promise) {
    return SETTINGS.leaseNanos(promise * MILLISECOND) / MILLISECOND;
  }

  private static long remaining(MachineDriver a) {
    return a.view().remainingNanos(a.nowNanos()) / MILLISECOND;
  }

  private static long onDisk(MachineDriver node) {
    return node.durable().orElseThrow().longestPromiseNanos() / MILLISECOND;
  }

  // ---- the leader

  @Test
  @DisplayName(
      "A leader requests a longer lease in a separate round of heartbeats, after a regular round")
  void regularRoundsGoOnUntilTheGrant() {
    MachineDriver a = leading("a", "b", "c");
    want(a, 600);
    assertEquals(1, a.every(Effect.StopRepeating.class).size());
    assertEquals(150, asked(a, "b"));
    assertFalse(a.machine().repetition().mayRepeat("b", last(a, "b")));
    a.acknowledge("b");
    Heartbeat longer = last(a, "b");
    assertEquals(600, asked(a, "b"));
    assertEquals(LEASE, remaining(a));

    // The disk of b takes 200 ms.
    for (int round = 0; round < 4; round++) {
      a.pass(HEARTBEAT);
      assertEquals(150, asked(a, "b"));
      a.acknowledge("b");
      assertEquals(LEASE, remaining(a));
    }
    a.acknowledge("b", longer);
    assertEquals(lease(600) - 200, remaining(a));
    a.pass(HEARTBEAT);
    assertEquals(List.of(600L, 150L), List.of(asked(a, "b"), asked(a, "c")));
    assertTrue(a.machine().repetition().mayRepeat("b", last(a, "b")));
  }

  @Test
  @DisplayName(
      "A leader requests a longer lease only after it has written the new duration to its own disk")
  void writesItsOwnPromiseFirst() {
    MachineDriver a = leading("a", "b", "c").withSlowDisk();
    want(a, 600);
    a.pass(HEARTBEAT).acknowledge("b");
    assertEquals(150, asked(a, "b"));
    a.diskAnswers();
    a.acknowledge("b");
    assertEquals(List.of(600L, 600L), List.of(onDisk(a), asked(a, "b")));
  }

  @Test
  @DisplayName(
      "Each heartbeat reply extends the lease according to the duration that was requested in"
          + " the corresponding heartbeat")
  void countsEachPromiseWithItsOwnLength() {
    MachineDriver a = leading("a", "b", "c", "d", "e");
    want(a, CEILING);
    long shortRound = last(a, "c").header().round();
    a.acknowledge("b");
    a.acknowledge("b");
    a.acknowledge("c");
    assertEquals(LEASE, remaining(a));
    a.standStill(20);
    a.step(
        new Input.HeartbeatsAcked(
            Map.of("c", new Beat(shortRound, 150 * MILLISECOND, a.nowNanos()))));
    assertEquals(LEASE, remaining(a));
    a.acknowledge("c");
    assertEquals(lease(CEILING) - 20, remaining(a));
  }

  @Test
  @DisplayName(
      "Reducing the timeouts does not shorten the current lease, and the duration stored on"
          + " disk is lowered only after the lease expires")
  void shrinkingKeepsTheLease() {
    MachineDriver a = stretchedByB();
    want(a, 150);
    assertEquals(150, asked(a, "b"));
    for (long passed = 0; passed < CEILING; passed += HEARTBEAT) {
      a.acknowledge("b");
      assertEquals(Math.max(LEASE, lease(CEILING) - passed), remaining(a));
      assertEquals(CEILING, onDisk(a));
      a.pass(HEARTBEAT);
    }
    assertEquals(150, onDisk(a));
  }

  @Test
  @DisplayName(
      "If a peer refuses a lease duration as too long, the leader uses the next shorter duration in"
          + " all later requests to that peer")
  void learnsTheLimitOfAPeer() {
    MachineDriver a = leading("a", "b", "c");
    want(a, CEILING);
    for (long refused : List.of(2_000L, 1_200L)) {
      a.acknowledge("b");
      assertEquals(refused, asked(a, "b"));
      a.refuse("b", last(a, "b"), Verdict.IMPLAUSIBLE, a.term());
      a.pass(HEARTBEAT / 4 + 1);
    }
    a.acknowledge("b");
    for (int round = 0; round < 100; round++) {
      assertEquals(600, asked(a, "b"));
      a.acknowledge("b");
      assertEquals(lease(600), remaining(a));
      a.pass(HEARTBEAT);
    }
    assertTrue(a.machine().repetition().mayRepeat("b", last(a, "b")));
    assertEquals(List.of(), a.events(ElectionEvent.Warning.class));
  }

  @Test
  @DisplayName(
      "If a member that is being removed refuses a lease duration as too long, the leader requests"
          + " a shorter duration from that member")
  void learnsTheLimitOfARemovedPeer() {
    MachineDriver a = leading("a", "b", "c");
    a.step(new Input.MembersProposed(MachineDriver.membersOf("a", "b")));
    want(a, CEILING);
    a.acknowledge("c");
    assertEquals(CEILING, asked(a, "c"));

    a.refuse("c", last(a, "c"), Verdict.IMPLAUSIBLE, a.term());
    a.pass(HEARTBEAT / 4 + 1).acknowledge("c");

    assertFalse(a.configuration().names("c"));
    assertEquals(1_200, asked(a, "c"));
  }

  @Test
  @DisplayName(
      "A leader lengthens its heartbeat interval only after every peer has granted a longer lease"
          + " than fixed timeouts would allow")
  void stretchesTheInterval() {
    MachineDriver a = stretchedByB();
    assertEquals(HEARTBEAT, untilNextRound(a));
    a.acknowledge("c");
    a.acknowledge("c");
    assertEquals(HEARTBEAT, untilNextRound(a));
    assertEquals((CEILING - 2 * MachineDriver.MAX_ELECTION) / 5, untilNextRound(a));
  }

  @Test
  @DisplayName(
      "An initial member's wait for an existing cluster exceeds the heartbeat interval of a leader"
          + " that uses the longest timeouts")
  void callsUnknownMembersWithinTheirWait() {
    MachineDriver a = started("a", "b", "c");
    want(a, CEILING);
    a.elect("b");

    assertEquals((CEILING - 2 * MachineDriver.MAX_ELECTION) / 5, untilNextRound(a));
    assertEquals(
        (500 + CEILING + MachineDriver.MIN_ELECTION) * MachineDriver.MILLISECOND,
        a.machine().settings().contactWaitNanos());
  }

  private static long untilNextRound(MachineDriver a) {
    Heartbeat before = last(a, "b");
    long millis = 0;
    for (; last(a, "b").equals(before) && millis <= CEILING; millis++) {
      a.pass(1);
    }
    return millis;
  }

  @Test
  @DisplayName(
      "A leader postpones a second change of voters while its lease still depends on a voter"
          + " that was removed")
  void waitsWithTheSecondChange() {
    MachineDriver a = stretchedByB();
    long end = a.view().lease().untilNanos();
    a.acknowledge("c");
    a.step(new Input.MembersProposed(MachineDriver.membersOf("a", "c")));
    assertEquals(2, a.configuration().voterCount());
    a.acknowledge("c");
    a.step(new Input.MembersProposed(MachineDriver.membersOf("a")));
    while (a.nowNanos() + SETTINGS.leaseNanos() - end < 0) {
      assertEquals(2, a.configuration().voterCount());
      assertEquals(end, a.view().lease().untilNanos());
      a.pass(HEARTBEAT).acknowledge("c");
    }
    assertEquals(1, a.configuration().voterCount());
  }

  @Test
  @DisplayName(
      "When a former leader next votes, it reports its own lease as outstanding, even if the lease"
          + " seems to have expired")
  void promisesToItself() {
    MachineDriver reset = stretchedByB();
    reset.step(new Input.ResetRequested());
    assertEquals(CEILING, reported(reset));

    // Beats may have renewed the published lease while the thread that runs the steps was paused.
    MachineDriver stopped = stretchedByB().standStill(CEILING).pass(0);
    assertEquals(Role.FOLLOWER, stopped.role());
    assertEquals(CEILING, reported(stopped));
  }

  @Test
  @DisplayName(
      "After a task overruns its grace period, the former leader reports its lease as outstanding"
          + " when it votes, even with normal timeouts")
  void promisesToItselfAfterAnOverrun() {
    MachineDriver a = leading("a", "b", "c");
    a.step(new Input.ResignRequested(Optional.empty()));
    a.step(new Input.TasksOverran(a.term()));
    assertEquals(150, reported(a));
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 18: a leader that pauses while it shortens its promise still owes,"
          + " and stores, the longer promise")
  void renewedWhileShortening() {
    MachineDriver a = stretchedByB();
    want(a, 0);

    pauseWhileBeatsRenew(a, CEILING, CEILING);

    assertTrue(a.durable().orElseThrow().longestPromiseNanos() >= CEILING * MILLISECOND);
    assertEquals((double) CEILING, (double) reported(a), 1);
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 18: a leader that pauses while it steps down reports the renewed"
          + " lease with its vote")
  void renewedWhileSteppingDown() {
    MachineDriver a = leading("a", "b", "c");
    a.step(new Input.ResetRequested());

    pauseWhileBeatsRenew(a, 100, 150);

    assertEquals(100, (double) reported(a.standStill(50)), 1);
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 18: a vote that is granted in the step that ends the lease reports a"
          + " whole promise")
  void votesWhileSteppingDown() {
    MachineDriver a = stretchedByB();

    assertEquals(CEILING, reported(a.standStill(2 * CEILING)));
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 18: a renewal during the first step of a hand-over does not delay the"
          + " successor")
  void renewedWhileHandingOver() {
    MachineDriver a = leading("a", "b", "c");
    long term = a.term();
    a.step(new Input.ResignRequested(Optional.of("b")));
    pauseWhileBeatsRenew(a, 20, 150);

    a.step(new Input.TasksEnded(term));

    Optional<Release> release = Optional.of(new Release("a", term));
    assertEquals(0, a.askVote("b", term + 1, release).remainingPromiseNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 18: after a renewal during a change of voters, the next change waits"
          + " until the new voters have promised the renewed lease")
  void renewedWhileChangingVoters() {
    MachineDriver a = leading("a", "b", "c", "d", "e");
    a.step(new Input.MembersProposed(MachineDriver.membersOf("a", "b", "c")));
    ConfigurationId firstChange = a.configurationId();

    pauseWhileBeatsRenew(a, 20, 150);
    long renewedNanos = a.view().lease().untilNanos();
    List.of("b", "c").forEach(a::acknowledge);

    assertEquals(a.nowNanos() + SETTINGS.leaseNanos(), renewedNanos);
    assertEquals(firstChange, a.configurationId());
    a.pass(50);
    List.of("b", "c").forEach(a::acknowledge);
    assertEquals(3, a.configuration().voterCount());
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 18: a short rest of a renewed lease does not lower the stored promise"
          + " that the leader still requests")
  void renewedWhileStretched() {
    MachineDriver a = stretchedByB();

    pauseWhileBeatsRenew(a, CEILING / 2, CEILING * 3 / 4);

    assertEquals(CEILING * MILLISECOND, a.durable().orElseThrow().longestPromiseNanos());
  }

  /** The last step was paused, and a beat at the end of the pause has renewed the lease. */
  private static void pauseWhileBeatsRenew(MachineDriver a, long pause, long promise) {
    a.standStill(pause);
    long untilNanos = a.nowNanos() + SETTINGS.leaseNanos(promise * MILLISECOND);
    a.step(new Input.LeaseRenewed(a.term(), untilNanos));
  }

  private static long reported(MachineDriver a) {
    return a.askVote("c", a.term() + 1).remainingPromiseNanos() / MILLISECOND;
  }

  @Test
  @DisplayName(
      "With lengthened timeouts, a leader hands over to the highest-priority voter even if"
          + " another voter replied more recently")
  void prefersByPriorityBetweenHeartbeats() {
    MachineDriver a = leading("a", "b:5", "c:1");
    want(a, CEILING);
    a.acknowledge("b");
    a.acknowledge("b");
    a.pass(200).acknowledge("c");
    a.step(new Input.ResignRequested(Optional.empty()));
    a.step(new Input.TasksEnded(a.term()));
    assertEquals(List.of("b"), a.asked(TimeoutNow.class));
  }

  @Test
  @DisplayName(
      "A sole voter eventually reduces the long lease duration that a disaster recovery wrote to"
          + " disk")
  void soleVoterLowersItsRecord() {
    MachineDriver a = MachineDriver.restarted(new Ballot(3, Optional.empty()), CEILING, "a");
    assertEquals(CEILING, onDisk(a));
    assertEquals(150, onDisk(a.pass(2 * CEILING)));
  }

  @Test
  @DisplayName(
      "A sole voter does not store a lengthened lease duration, because the stored duration would"
          + " delay leading after a restart")
  void soleVoterKeepsItsTimes() {
    MachineDriver a = started("a");
    want(a, CEILING);
    a.pass(3 * CEILING);
    assertTrue(a.isActive());
    assertEquals(0, onDisk(a));
  }

  // ---- the candidate

  @Test
  @DisplayName(
      "A candidate with lengthened timeouts requests the longer lease duration, and bases its"
          + " first lease on that duration")
  void winsWithALongLease() {
    MachineDriver a = started("a", "b", "c");
    want(a, 1_200);
    a.elect("b");
    assertEquals(List.of(lease(1_200), 1_200L), List.of(remaining(a), onDisk(a)));
  }

  @Test
  @DisplayName(
      "If voters refuse a lease duration as too long, a candidate requests a shorter duration"
          + " and bases its lease on that duration")
  void asksAgainForLess() {
    MachineDriver a = started("a", "b", "c", "d", "e");
    want(a, 1_200);
    a.untilPreCandidate().grantPreVote("b");
    a.grantPreVote("c");
    a.grantVote("b", 0);
    List.of("c", "d", "e").forEach(voter -> a.refuse(voter, longVote(a), Verdict.IMPLAUSIBLE, 0));
    assertEquals(600 * MILLISECOND, a.lastCall("c", VoteRequest.class).promiseNanos());
    a.grantVote("c", 0);
    assertEquals(lease(600), remaining(a));
  }

  @Test
  @DisplayName(
      "A new leader with fixed timeouts waits for an earlier leader's lengthened lease to"
          + " expire, without logging a warning")
  void fixedCandidateWaitsForALongPromise() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c");
    long end = a.nowNanos() + CEILING * MILLISECOND;
    a.grantVote("b", CEILING);
    assertEquals(end, a.untilActive("b"));
    assertEquals(List.of(), a.events(ElectionEvent.Warning.class));
  }

  private static VoteRequest longVote(MachineDriver a) {
    return a.lastCall("b", VoteRequest.class);
  }

  // ---- the follower

  @Test
  @DisplayName(
      "A follower's election timeout grows with the lease duration that its leader requests,"
          + " up to the follower's own maximum timeout")
  void followsTheLeadersPromise() {
    for (long promise : List.of(150L, 600L, CEILING, 3 * CEILING)) {
      MachineDriver a = started("a", "b", "c");
      want(a, 1_200);
      assertTrue(a.heartbeat("b", 1, promise).granted());
      long timeout = Math.min(promise, CEILING);
      a.pass(timeout - 1);
      assertEquals(Role.FOLLOWER, a.role());
      assertEquals(Verdict.LEADER_ALIVE, a.askPreVote("c", 2).header().verdict());
      assertEquals(Role.PRE_CANDIDATE, a.pass(timeout + 1).role());
    }
  }

  @Test
  @DisplayName(
      "A member without a leader extends the current election timeout as soon as the process"
          + " switches to longer timeouts")
  void postponesTheFirstTimeout() {
    MachineDriver a = started("a", "b", "c").pass(100);
    want(a, CEILING);
    assertEquals(Role.FOLLOWER, a.pass(CEILING - 101).role());
    assertEquals(Role.PRE_CANDIDATE, a.pass(151).role());
  }

  @Test
  @DisplayName(
      "An observer reverts to its configured timeouts when the leader stops sending heartbeats")
  void observerForgetsTheTimes() {
    MachineDriver a = started("a:observer", "b", "c");
    a.heartbeat("b", 1, CEILING);
    assertEquals(150 * MILLISECOND, a.pass(2 * CEILING).machine().promiseInForceNanos());
  }

  @Test
  @DisplayName(
      "A heartbeat that requests a shorter lease shortens a follower's timeout at once, but"
          + " does not revoke an earlier, longer lease")
  void followerShrinks() {
    MachineDriver a = started("a", "b", "c");
    a.heartbeat("b", 1, CEILING);
    a.heartbeat("b", 1, 150);
    assertEquals(Role.PRE_CANDIDATE, a.pass(300).role());
    assertEquals((CEILING - 300) * MILLISECOND, a.askVote("c", 2).remainingPromiseNanos());
  }

  @Test
  @DisplayName(
      "A follower delays a heartbeat reply for a disk write only if the heartbeat requests a"
          + " longer lease than the stored duration")
  void onlyTheLongerPromiseWaits() {
    MachineDriver a = started("a", "b", "c");
    a.heartbeat("b", 1, 150);
    a.withSlowDisk().step(request(a, 101, 600));
    assertEquals(List.of(), replied(a));
    a.step(request(a, 102, 150));
    assertEquals(List.of(102L), replied(a));
    a.step(request(a, 103, 1_200));
    a.step(request(a, 104, 600));
    assertEquals(List.of(), replied(a));
    a.diskAnswers();
    assertEquals(List.of(101L, 104L), replied(a));
    a.diskAnswers();
    assertEquals(List.of(103L), replied(a));
  }

  private static Input request(MachineDriver a, long number, long promise) {
    Heartbeat heartbeat =
        new Heartbeat(
            a.header("b", 1), promise * MILLISECOND, a.configurationId(), Optional.empty());
    return new Input.RequestReceived(number, heartbeat, Input.Caller.UNKNOWN);
  }

  private static List<Long> replied(MachineDriver a) {
    return a.every(Effect.Respond.class).stream().map(Effect.Respond::number).toList();
  }

  @Test
  @DisplayName(
      "A follower with fixed timeouts refuses its leader's request for a long lease without"
          + " logging a warning")
  void fixedFollowerRefusesQuietly() {
    MachineDriver a = MachineDriver.following(1, "a", "b", "c");
    assertEquals(Verdict.IMPLAUSIBLE, a.heartbeat("b", 1, 1_200).header().verdict());
    assertTrue(a.heartbeat("b", 1, 600).granted());
    assertEquals(List.of(), a.events(ElectionEvent.Warning.class));
    assertEquals(Role.PRE_CANDIDATE, a.pass(300).role());
  }

  @Test
  @DisplayName(
      "A member with fixed timeouts refuses a candidate's request for a long lease, and warns"
          + " only once")
  void fixedVoterWarnsOnce() {
    MachineDriver a = MachineDriver.following(1, "a", "b", "c");
    VoteRequest request =
        new VoteRequest(a.header("b", 2), a.configuration(), 1_200 * MILLISECOND, Optional.empty());
    for (int attempt = 0; attempt < 3; attempt++) {
      assertEquals(Verdict.IMPLAUSIBLE, a.request(request).header().verdict());
    }
    assertEquals(
        List.of(
            "Member 'b' uses longer timeouts than this member accepts, which is safe but can slow a"
                + " failover: it asks for a lease duration of 1200 ms; expected at most 600 ms."
                + " Give all members the same timing and the same stretch-up-to."),
        a.events(ElectionEvent.Warning.class).stream()
            .map(ElectionEvent.Warning::message)
            .toList());
  }
}
