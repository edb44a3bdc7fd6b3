/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The lease of a leader: thesis 6.4.1; design, section 4. */
class LeaseTest {

  private static final long LEASE_NANOS =
      MachineDriver.settings(Activation.WHEN_EXCLUSIVE, 1).leaseNanos();

  @Test
  @DisplayName(
      "Design, section 4: a lease lasts P (1 - d) / (1 + d), where P is the duration that the"
          + " voters grant and d is the clock drift")
  void lengthOfTheLease() {
    assertEquals(122_727_272, LEASE_NANOS);
  }

  @Test
  @DisplayName(
      "Thesis 6.4.1: a lease is measured from the time the heartbeats were sent, not from the"
          + " time the replies arrived")
  void countsFromSending() {
    MachineDriver a = MachineDriver.leading("a", "b", "c");
    a.pass(MachineDriver.HEARTBEAT);
    long sentAt = a.nowNanos();

    a.pass(40);
    a.acknowledge("b");

    assertEquals(sentAt + LEASE_NANOS, a.view().lease().untilNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4: a lease is measured from the newest heartbeat round that a quorum of"
          + " the voters has acknowledged")
  void quorumOfFive() {
    MachineDriver a = MachineDriver.leading("a", "b", "c", "d", "e");
    long elected = a.view().lease().untilNanos();
    a.pass(MachineDriver.HEARTBEAT);
    long secondRound = a.nowNanos();
    a.acknowledge("b");
    long afterOne = a.view().lease().untilNanos();

    a.pass(20);
    a.acknowledge("d");

    assertEquals(elected, afterOne);
    assertEquals(secondRound + LEASE_NANOS, a.view().lease().untilNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4: if a quorum's replies are for different heartbeat rounds, the lease"
          + " is measured from the oldest of those rounds")
  void mixedRounds() {
    MachineDriver a = MachineDriver.leading("a", "b", "c", "d", "e");
    a.pass(MachineDriver.HEARTBEAT);
    long older = a.nowNanos();
    PeerRequest.Heartbeat olderRound = a.lastCall("b", PeerRequest.Heartbeat.class);
    a.pass(MachineDriver.HEARTBEAT);
    a.acknowledge("c");

    a.acknowledge("b", olderRound);

    assertEquals(older + LEASE_NANOS, a.view().lease().untilNanos());
  }

  @Test
  @DisplayName("Design, section 4: replies from observers do not renew a lease")
  void observersNeverCount() {
    MachineDriver a = MachineDriver.leading("a", "b", "c", "o:observer", "p:observer");
    long before = a.view().lease().untilNanos();

    a.pass(MachineDriver.HEARTBEAT);
    a.acknowledge("o");
    a.acknowledge("p");

    assertEquals(before, a.view().lease().untilNanos());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 6: a late reply to an older heartbeat round neither renews nor"
          + " shortens the lease")
  void lateAnswer() {
    MachineDriver a = MachineDriver.leading("a", "b", "c");
    PeerRequest.Heartbeat old = a.lastCall("b", PeerRequest.Heartbeat.class);
    a.pass(MachineDriver.HEARTBEAT);
    a.acknowledge("b");
    long before = a.view().lease().untilNanos();

    a.acknowledge("b", old);
    a.acknowledge("c", old);

    assertEquals(before, a.view().lease().untilNanos());
  }

  @Test
  @DisplayName("Design, section 4: a refused heartbeat does not renew the lease")
  void refusalGivesNoLease() {
    MachineDriver a = MachineDriver.leading("a", "b", "c");
    long before = a.view().lease().untilNanos();
    a.pass(MachineDriver.HEARTBEAT);

    for (Verdict verdict : List.of(Verdict.UNAVAILABLE, Verdict.STALE_INCARNATION)) {
      a.refuse("b", a.lastCall("b", PeerRequest.Heartbeat.class), verdict, 1);
    }

    assertEquals(before, a.view().lease().untilNanos());
  }

  @Test
  @DisplayName("Design, section 4: a lease's validity is checked against the clock on every read")
  void readAgainstTheClock() {
    MachineDriver a = MachineDriver.leading("a", "b", "c");
    NodeView view = a.view();
    long until = view.lease().untilNanos();

    assertTrue(view.isActive(until - 1));
    assertFalse(view.isActive(until));
    assertFalse(view.isActive(view.lease().fromNanos() - 1));
  }

  @Test
  @DisplayName(
      "Design, section 4: a new leader's first lease is measured from its first vote request,"
          + " not from a retry")
  void askingAgainDoesNotMoveTheLease() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c");
    long asked = a.nowNanos();
    a.pass(MachineDriver.HEARTBEAT + 10);

    a.grantVote("b", 0);

    assertEquals(asked + LEASE_NANOS, a.view().lease().untilNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4: if the votes take longer than a lease to arrive, the winner is not active"
          + " until a heartbeat is acknowledged")
  void lateVotes() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c");
    a.pass(LEASE_NANOS / MachineDriver.MILLISECOND + 10);

    a.grantVote("b", 0);
    assertFalse(a.isActive());
    a.pass(20);
    a.acknowledge("b");

    assertEquals(Role.LEADER, a.role());
    assertTrue(a.isActive());
  }

  @Test
  @DisplayName(
      "Design, section 4: if collecting the votes used up most of the first lease, the winner is"
          + " not active until a quorum acknowledges a heartbeat")
  void votesThatTookLongerThanWhatIsLeft() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c");
    a.pass(70);

    a.grantVote("b", 0);
    assertFalse(a.isActive());
    a.acknowledge("b");

    assertEquals(Role.LEADER, a.role());
    assertTrue(a.isActive());
  }

  @Test
  @DisplayName(
      "Design, section 4: a new leader becomes active only after all leases that its voters granted"
          + " to earlier leaders have expired")
  void waitsForTheLargestPromise() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c", "d", "e");

    a.grantVote("b", 30);
    a.grantVote("c", 100);
    a.grantVote("d", 10);

    assertEquals(Role.LEADER, a.role());
    assertFalse(a.isActive());
    assertTrue(a.events(ElectionEvent.LeadershipGained.class).isEmpty());
    a.pass(MachineDriver.HEARTBEAT);
    a.acknowledge("b");
    a.acknowledge("c");
    a.pass(49);
    assertFalse(a.isActive());
    a.pass(1);
    assertTrue(a.isActive());
    assertEquals(1, a.events(ElectionEvent.LeadershipGained.class).size());
  }

  @Test
  @DisplayName(
      "Design, section 4: a new leader measures the remaining time of a voter's earlier lease grant"
          + " from the moment the vote arrives")
  void countedFromReceipt() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c");
    a.pass(20);
    long received = a.nowNanos();

    a.grantVote("b", 60);

    assertEquals(received + 60 * MachineDriver.MILLISECOND, a.untilActive("b"));
  }

  @Test
  @DisplayName(
      "Design, section 4: with Activation.WHEN_ELECTED, a new leader is active without waiting"
          + " for the previous lease to expire")
  void activeWhenElected() {
    List<Member> members = MachineDriver.membersOf("a", "b", "c");
    MachineDriver a =
        MachineDriver.of(
            members, MachineDriver.settings(Activation.WHEN_ELECTED, 1), Optional.empty());
    a.untilPreCandidate().grantPreVote("b");

    a.grantVote("b", 150);

    assertTrue(a.isActive());
  }

  @Test
  @DisplayName(
      "Design, section 4: a leader steps down on a LeaseExpired input for its current term,"
          + " but ignores that input for an earlier term")
  void expirySeenByReader() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c");
    a.step(new Input.LeaseExpired(a.term() - 1));
    assertTrue(a.isActive());

    a.step(new Input.LeaseExpired(a.term()));

    assertEquals(Role.FOLLOWER, a.role());
    assertEquals(1, a.events(ElectionEvent.LeadershipLost.class).size());
  }

  @Test
  @DisplayName(
      "Design, section 4: a sole voter's lease never expires, however late its timer fires")
  void soleVoter() {
    MachineDriver a = MachineDriver.leading("a");
    assertTrue(a.isActive());

    a.standStill(3_600_000);
    assertTrue(a.isActive());
    a.step(new Input.TimerFired());
    a.step(new Input.ClockJumped(60_000_000_000L));

    assertTrue(a.isActive());
    assertTrue(a.events(ElectionEvent.LeadershipLost.class).isEmpty());
  }

  @Test
  @DisplayName(
      "Design, section 4: once a second voter joins a single-voter cluster, the leader's lease can"
          + " expire")
  void soleVoterNoMore() {
    MachineDriver a = MachineDriver.leading("a");
    a.step(new Input.MembersProposed(MachineDriver.membersOf("a", "d")));
    a.pass(MachineDriver.HEARTBEAT);
    a.acknowledge("d");
    a.acknowledge("d");
    assertTrue(a.configuration().isVoter("d"));

    a.pass(2 * MachineDriver.PROMISE);

    assertFalse(a.isActive());
  }

  @Test
  @DisplayName(
      "Design, section 4: a leader that steps down invalidates its lease before it sends any reply")
  void stepDownEndsTheLeaseFirst() {
    MachineDriver a = MachineDriver.leading("a", "b", "c");

    a.heartbeat("b", 2);

    assertFalse(a.every(Effect.Publish.class).getFirst().view().lease().held());
    assertTrue(a.position(Effect.Publish.class) < a.position(Effect.Respond.class));
    assertTrue(a.position(Effect.Persist.class) < a.position(Effect.Respond.class));
    assertEquals(1, a.events(ElectionEvent.LeadershipLost.class).size());
  }

  @Test
  @DisplayName(
      "Design, section 4: a leader steps down when the wall clock jumps relative to the"
          + " monotonic clock")
  void clockJumpEndsTheLease() {
    MachineDriver a = MachineDriver.leading("a", "b", "c");

    a.step(new Input.ClockJumped(5_000_000_000L));

    assertEquals(Role.FOLLOWER, a.role());
    assertFalse(a.isActive());
    assertEquals(1, a.events(ElectionEvent.LeadershipLost.class).size());
  }

  @Test
  @DisplayName(
      "Design, section 4: votes that were requested before a clock jump do not make the"
          + " candidate an active leader")
  void clockJumpOfACandidate() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c");

    a.step(new Input.ClockJumped(5_000_000_000L));
    if (a.role() == Role.CANDIDATE) {
      a.grantVote("b", 0);
    }

    assertFalse(a.isActive());
  }

  @Test
  @DisplayName(
      "Design, section 5 rule 13: a reply from a voter with a wiped disk does not end the"
          + " current lease")
  void wipedDiskEndsNoLease() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c");
    a.pass(MachineDriver.MIN_ELECTION - MachineDriver.HEARTBEAT);
    a.acknowledge("b");
    a.pass(MachineDriver.HEARTBEAT);
    PeerRequest.Heartbeat next = a.lastCall("b", PeerRequest.Heartbeat.class);

    a.reply(
        next,
        new PeerReply.HeartbeatReply(
            new ReplyHeader(
                new Sender("b", 1, 666), 1, next.header().round(), Verdict.GRANTED, Hints.NONE),
            next.configurationId()));

    assertTrue(a.isActive());
    a.pass(MachineDriver.HEARTBEAT);
    assertTrue(a.lastCall("b", PeerRequest.Heartbeat.class).configuration().isPresent());
  }
}
