/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerReply.VoteReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.PeerRequest.VoteRequest;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.VoteRecord;
import io.github.election4j.wire.VoteRecord.Ballot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a voter promises: design, section 4. Promises here are longer than the timeouts. */
class PromiseTest {

  private static final long LONG = 600;

  /** Two promises to b, {@code between} ms apart, then a vote request after {@code later} ms. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "what is left of the promise to another one, 600,   0, 600, 200, c, 400",
    "nothing of one that has run out,            150,   0, 150, 150, c,   0",
    "nothing of one to the candidate itself,     600,   0, 600, 200, b,   0",
    "the longer one: it only grows in a term,    600,   0,   1, 200, c, 400",
    "the later one: each heartbeat moves it,     600, 100, 600, 200, c, 400"
  })
  @DisplayName(
      "Design, section 4: a vote reply includes the remaining time of any lease that the voter has"
          + " granted to another member")
  void votesSayWhatRemains(
      String what, long first, long between, long second, long later, String asking, long left) {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    a.heartbeat("b", 1, first);
    a.pass(between).heartbeat("b", 1, second);

    VoteReply reply = a.pass(later).askVote(asking, 2);

    assertTrue(reply.granted());
    assertEquals(left * MachineDriver.MILLISECOND, reply.remainingPromiseNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4: a voter grants a lease for the duration that the leader requested,"
          + " regardless of the voter's own setting")
  void exactlyWhatIsAsked() {
    MachineDriver shorter = MachineDriver.of("a", "b", "c");
    MachineDriver longer = MachineDriver.of("a", "b", "c");

    shorter.heartbeat("b", 1, 7);
    longer.heartbeat("b", 1, 577);

    assertEquals(
        7 * MachineDriver.MILLISECOND, shorter.durable().orElseThrow().longestPromiseNanos());
    assertEquals(
        577 * MachineDriver.MILLISECOND, longer.durable().orElseThrow().longestPromiseNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4: granting a vote also grants a lease, and the voter reports that lease's"
          + " remaining time to the next candidate")
  void votesPromise() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    a.askVote("b", 1);
    a.pass(40);

    VoteReply reply = a.askVote("c", 2);

    assertTrue(reply.granted());
    assertEquals(
        (MachineDriver.PROMISE - 40) * MachineDriver.MILLISECOND, reply.remainingPromiseNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4: a voter that has granted leases in several terms reports the longest"
          + " remaining time in its vote reply")
  void severalTerms() {
    MachineDriver a = MachineDriver.of("a", "b", "c", "d", "e");
    a.heartbeat("b", 1, LONG);
    a.pass(MachineDriver.MIN_ELECTION);
    a.askVote("c", 2);
    a.pass(10);

    VoteReply reply = a.askVote("d", 3);

    assertEquals(
        (LONG - MachineDriver.MIN_ELECTION - 10) * MachineDriver.MILLISECOND,
        reply.remainingPromiseNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4: a voter that refuses a vote request does not grant the candidate a lease")
  void refusalPromisesNothing() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    a.askVote("b", 1);
    a.pass(MachineDriver.PROMISE);

    assertEquals(Verdict.TERM_NOT_NEWER, a.askVote("c", 1).header().verdict());
    assertEquals(0, a.askVote("b", 2).remainingPromiseNanos());
  }

  @Test
  @DisplayName(
      "Design, section 5: a lease that an observer granted remains in effect after the observer"
          + " becomes a voter")
  void observersPromise() {
    MachineDriver o = MachineDriver.of("o:observer", "a", "b");
    o.heartbeat("a", 1, LONG);
    o.pass(200);

    VoteReply reply =
        (VoteReply)
            o.request(
                new PeerRequest.VoteRequest(
                    o.header("b", 2), o.changed(1, 2, "o", "a", "b"), 1, Optional.empty()));

    assertTrue(reply.granted());
    assertEquals((LONG - 200) * MachineDriver.MILLISECOND, reply.remainingPromiseNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4: a voter writes the duration of its longest lease grant to disk before"
          + " replying")
  void longestIsDurable() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    a.heartbeat("b", 1, 100);

    a.heartbeat("b", 1, 200);
    assertTrue(a.position(Effect.Persist.class) < a.position(Effect.Respond.class));
    a.heartbeat("b", 1, 150);
    assertEquals(0, a.every(Effect.Persist.class).size());
    assertEquals(200 * MachineDriver.MILLISECOND, a.durable().orElseThrow().longestPromiseNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4: a voter reduces the lease duration stored on disk only after its longest"
          + " lease grant has expired")
  void longestIsForgotten() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    a.heartbeat("b", 1, LONG);
    a.pass(100);
    a.heartbeat("b", 1);
    assertEquals(LONG * MachineDriver.MILLISECOND, a.durable().orElseThrow().longestPromiseNanos());

    a.pass(LONG);
    a.heartbeat("b", 1);

    assertEquals(
        MachineDriver.PROMISE * MachineDriver.MILLISECOND,
        a.durable().orElseThrow().longestPromiseNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4: a restarted voter reports its stored lease grant to every candidate until"
          + " the grant expires")
  void forgottenPromiseIsToEverybody() {
    MachineDriver a = MachineDriver.restarted(new Ballot(3, Optional.of("b")), LONG, "a", "b", "c");

    long left = a.pass(200).askVote("b", 4).remainingPromiseNanos();

    assertEquals((LONG - 200) * MachineDriver.MILLISECOND, left);
    assertEquals(0, a.pass(LONG - 200).askVote("c", 5).remainingPromiseNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4: a restarted member that wins an election is not active until any lease it"
          + " granted before the restart has expired")
  void restartedCandidateWaits() {
    MachineDriver a = MachineDriver.restarted(new Ballot(3, Optional.empty()), LONG, "a", "b", "c");
    long until = a.nowNanos() + LONG * MachineDriver.MILLISECOND;

    a.elect("b");

    assertEquals(until, a.untilActive("b"));
  }

  @Test
  @DisplayName(
      "Design, section 4: when a leader releases its lease, a voter cancels its lease grants to"
          + " that leader for that term")
  void releaseVoidsThatTerm() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    a.heartbeat("b", 1, LONG);

    VoteReply reply = a.askVote("c", 2, Optional.of(new PeerRequest.Release("b", 1)));

    assertTrue(reply.granted());
    assertEquals(0, reply.remainingPromiseNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4: when a leader releases its lease, a voter's lease grants from other terms"
          + " remain in effect")
  void releaseVoidsNothingElse() {
    MachineDriver a = MachineDriver.of("a", "b", "c", "d", "e");
    a.heartbeat("d", 1, LONG);
    a.pass(MachineDriver.MIN_ELECTION);
    a.heartbeat("b", 2, LONG);

    VoteReply reply = a.askVote("c", 3, Optional.of(new PeerRequest.Release("b", 2)));

    assertTrue(reply.granted());
    assertEquals(
        (LONG - MachineDriver.MIN_ELECTION) * MachineDriver.MILLISECOND,
        reply.remainingPromiseNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4: a restarted voter still honours the lease grant stored on disk, even if"
          + " the leader releases the lease")
  void releaseVoidsNothingForgotten() {
    MachineDriver a = MachineDriver.restarted(new Ballot(1, Optional.of("b")), LONG, "a", "b", "c");
    a.heartbeat("b", 1, 10);

    VoteReply reply = a.askVote("c", 2, Optional.of(new PeerRequest.Release("b", 1)));

    assertEquals(LONG * MachineDriver.MILLISECOND, reply.remainingPromiseNanos());
  }

  @Test
  @DisplayName(
      "Design, section 4: a request for a shorter lease just after a restart does not lower"
          + " the lease duration stored on a voter's disk")
  void longestIsKept() {
    MachineDriver a = MachineDriver.restarted(new Ballot(3, Optional.empty()), LONG, "a", "b", "c");

    a.heartbeat("b", 4, 10);

    assertEquals(LONG * MachineDriver.MILLISECOND, a.durable().orElseThrow().longestPromiseNanos());
  }

  /** Granting the repeated vote would transfer to c the promise that b's lease depends on. */
  @Test
  @DisplayName(
      "Design, section 4: a losing candidate's repeated vote request does not replace the voter's"
          + " lease grant to the winner")
  void repeatedVoteAfterTheWinner() {
    MachineDriver a = MachineDriver.of("a", "b", "c", "d", "e");
    Configuration ofLoser = a.configuration();
    assertTrue(a.askVote("c", 1).granted());
    Configuration ofWinner = ofLoser.withId(new ConfigurationId(1, ofLoser.id().version()));
    long promiseNanos = LONG * MachineDriver.MILLISECOND;
    a.request(new Heartbeat(a.header("b", 1), promiseNanos, ofWinner.id(), Optional.of(ofWinner)));
    a.pass(200);

    PeerReply repeated =
        a.request(new VoteRequest(a.header("c", 1), ofLoser, promiseNanos, Optional.empty()));

    assertEquals(Verdict.CONFIGURATION_OLDER, repeated.header().verdict());
    VoteReply next = a.askVote("c", 2);
    assertTrue(next.granted());
    assertEquals((LONG - 200) * MachineDriver.MILLISECOND, next.remainingPromiseNanos());
  }

  @Test
  @DisplayName(
      "A candidate stores the promise that it will owe itself in the write of its own vote")
  void ownPromiseIsStoredWithVote() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c");

    VoteRecord written = a.only(Effect.Persist.class).record();

    assertEquals(Optional.of("a"), written.ballot().vote());
    assertEquals(MachineDriver.PROMISE * MachineDriver.MILLISECOND, written.longestPromiseNanos());
  }

  @Test
  @DisplayName("A sole voter stores a promise only in the write that adds a second voter")
  void ownPromiseIsStoredWithSecondVoter() {
    List<Member> members = MachineDriver.membersOf("a", "b:observer");
    MachineDriver a = MachineDriver.of(members).pass(MachineDriver.MAX_ELECTION).untilConfirmed();
    assertTrue(a.isActive());

    a.step(new Input.MembersProposed(MachineDriver.membersOf("a", "b")));

    assertEquals(2, a.configuration().voterCount());
    for (Effect.Persist write : a.effects(Effect.Persist.class)) {
      boolean sole = write.record().configuration().voterCount() == 1;
      assertEquals(
          sole ? 0 : MachineDriver.PROMISE * MachineDriver.MILLISECOND,
          write.record().longestPromiseNanos());
    }
  }
}
