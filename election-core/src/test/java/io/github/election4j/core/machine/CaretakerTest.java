/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static io.github.election4j.core.machine.MachineDriver.HEARTBEAT;
import static io.github.election4j.core.machine.MachineDriver.MAX_ELECTION;
import static io.github.election4j.core.machine.MachineDriver.PROMISE;
import static io.github.election4j.core.machine.MachineDriver.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Effect.HandOverOutcome;
import io.github.election4j.wire.PeerRequest.Release;
import io.github.election4j.wire.PeerRequest.TimeoutNow;
import io.github.election4j.wire.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Replicas that lead while they are not eligible: design, section 8 rules 2 and 3. */
class CaretakerTest {

  private static final Input RESIGN = new Input.ResignRequested(Optional.empty());

  private static MachineDriver eligible(MachineDriver node, boolean eligible) {
    node.step(new Input.EligibilityChanged(eligible));
    return node;
  }

  private static MachineDriver wanted(MachineDriver node, boolean wanted) {
    node.step(new Input.CaretakerWanted(wanted));
    return node;
  }

  private static MachineDriver active(String... ids) {
    return replica(ids).propose().electByAllFounders().untilConfirmed();
  }

  /** An ineligible replica that has won the first election. No founder is bound yet. */
  private static MachineDriver elected(String... ids) {
    return wanted(eligible(replica(ids), false), true).propose().electByAllFounders();
  }

  private static MachineDriver caretaker(String... ids) {
    return elected(ids).untilConfirmed();
  }

  /** A leader that was active, and whose only successor became ineligible while its tasks ended. */
  private static MachineDriver leftWithoutSuccessor() {
    MachineDriver a = eligible(active("a", "b", "c:observer"), false);
    a.step(RESIGN);
    a.pass(HEARTBEAT).decline("b");
    a.acknowledge("c");
    a.step(new Input.TasksEnded(a.term()));
    return a;
  }

  /** Passes twice the longest election timeout, while all peers acknowledge each heartbeat. */
  private static MachineDriver keepLeading(MachineDriver a) {
    for (long passed = 0; passed < 2 * MAX_ELECTION; passed += HEARTBEAT) {
      a.pass(HEARTBEAT).untilConfirmed();
    }
    return a;
  }

  private static NodeStatus.Leading leading(MachineDriver a) {
    return a.status().leading().orElseThrow();
  }

  private static String successor(MachineDriver a) {
    assertEquals(1, a.asked(TimeoutNow.class).size());
    return a.asked(TimeoutNow.class).getFirst();
  }

  private static void refuseToSucceed(MachineDriver a, String peer, Verdict verdict) {
    a.refuse(peer, a.lastCall(peer, TimeoutNow.class), verdict, a.term());
  }

  private static void assertNeverActive(MachineDriver a) {
    assertEquals(List.of(), a.events(ElectionEvent.LeadershipGained.class));
    assertFalse(a.effects(Effect.Publish.class).stream().anyMatch(it -> it.view().lease().held()));
  }

  // ---- campaigning

  @Test
  @DisplayName(
      "A replica that is ineligible to lead campaigns only while the cluster needs a temporary"
          + " leader to change the membership")
  void campaignsOnlyIfWanted() {
    MachineDriver a = eligible(replica("a", "b", "c"), false).propose().pass(10 * MAX_ELECTION);
    assertEquals(Role.FOLLOWER, a.role());
    assertFalse(a.status().eligible());

    assertEquals(Role.PRE_CANDIDATE, wanted(a, true).pass(MAX_ELECTION).role());
    assertTrue(a.status().caretakerWanted());

    assertEquals(Role.FOLLOWER, wanted(a, false).pass(MAX_ELECTION).role());
    assertFalse(a.status().caretakerWanted());
  }

  @Test
  @DisplayName(
      "An ineligible persistent member does not campaign, even when it receives the"
          + " CaretakerWanted input")
  void onlyReplicasAreCaretakers() {
    MachineDriver a = wanted(eligible(MachineDriver.of("a", "b", "c"), false), true);
    assertEquals(Role.FOLLOWER, a.pass(10 * MAX_ELECTION).role());
    assertFalse(a.status().caretakerWanted());
  }

  @Test
  @DisplayName(
      "A replica that becomes ineligible to lead abandons a pre-vote, but can still win an"
          + " election that has already started")
  void candidateGoesOn() {
    MachineDriver a = replica("a", "b").propose().untilPreCandidate();
    assertEquals(Role.FOLLOWER, eligible(a, false).role());

    eligible(a, true).untilPreCandidate().grantPreVote("b");
    assertEquals(Role.CANDIDATE, eligible(a, false).role());
    a.grantVote("b", 0);
    assertTrue(leading(a.untilConfirmed()).canHandOver());
    assertNeverActive(a);
  }

  // ---- leading

  @Test
  @DisplayName(
      "An ineligible replica that was elected leader remains leader while a quorum replies, but"
          + " never holds a valid lease")
  void hasNoLease() {
    MachineDriver a = keepLeading(wanted(caretaker("a", "b", "c"), false));
    assertEquals(Role.LEADER, a.role());
    assertFalse(leading(a).active());
    assertFalse(a.status().isBootstrapping());

    assertEquals(Role.FOLLOWER, a.pass(PROMISE).role());
    assertNeverActive(a);
  }

  @Test
  @DisplayName(
      "A leader that is ineligible to lead cannot change the membership or hand over until all"
          + " initial members have stored the member list")
  void waitsForTheFounders() {
    MachineDriver a = elected("a", "b", "c");
    a.acknowledge("b");
    a.step(new Input.MembersChosen(a.withIdentities("a", "b")));
    assertEquals(1, a.configurationId().version());
    assertFalse(leading(a).canHandOver());

    a.step(RESIGN);
    assertEquals(HandOverOutcome.NO_SUCCESSOR, a.only(Effect.HandOverEnded.class).outcome());
    assertEquals(Role.FOLLOWER, a.role());
  }

  @Test
  @DisplayName(
      "A leader that is ineligible and no longer active reports NO_SUCCESSOR if it resigns and no"
          + " member can take over")
  void resignsWithoutSuccessor() {
    MachineDriver a = leftWithoutSuccessor();
    a.step(RESIGN);

    assertEquals(
        new Effect.HandOverEnded(
            HandOverOutcome.NO_SUCCESSOR,
            "this leader was no longer active, and no other member took over"),
        a.only(Effect.HandOverEnded.class));
    assertEquals(Role.FOLLOWER, a.role());
  }

  @Test
  @DisplayName(
      "An ineligible leader that is no longer active refuses a request to hand over to a"
          + " specific member")
  void refusesNamedSuccessor() {
    MachineDriver a = leftWithoutSuccessor();
    a.step(new Input.ResignRequested(Optional.of("b")));

    assertEquals(
        new Effect.HandOverEnded(
            HandOverOutcome.NO_SUCCESSOR, "this leader is no longer active; try again"),
        a.only(Effect.HandOverEnded.class));
  }

  @Test
  @DisplayName(
      "An ineligible leader does not change the membership until the leases granted to earlier"
          + " leaders have expired")
  void waitsForPromises() {
    MachineDriver a = wanted(eligible(replica("a", "b"), false), true).propose();
    a.untilPreCandidate().grantPreVote("b");
    a.grantVote("b", 2 * HEARTBEAT);
    a.step(new Input.MembersChosen(a.withIdentities("a", "b:observer")));
    a.untilConfirmed().pass(HEARTBEAT).untilConfirmed();
    assertEquals(1, a.configurationId().version());
    assertFalse(leading(a).canHandOver());

    a.pass(HEARTBEAT).untilConfirmed();
    assertEquals(Set.of("a"), Set.copyOf(a.configuration().voters()));
  }

  @Test
  @DisplayName(
      "An ineligible leader can promote an observer to a voter and then hand over to that voter")
  void promotesAndHandsOver() {
    MachineDriver a = caretaker("a", "b:observer");
    assertFalse(leading(a).canHandOver());

    a.step(new Input.MembersChosen(a.withIdentities("a", "b")));
    assertTrue(a.configuration().isVoter("b"));
    assertTrue(leading(a).changing());
    assertFalse(leading(a).canHandOver());
    assertTrue(leading(a.untilConfirmed()).canHandOver());
    assertFalse(leading(a).changing());
    assertEquals(List.of(), a.effects(Effect.EndTasks.class));

    a.step(RESIGN);
    a.step(new Input.TasksEnded(a.term()));
    assertEquals(new Release("a", a.term()), a.lastCall("b", TimeoutNow.class).release());
    assertNeverActive(a);
  }

  @Test
  @DisplayName(
      "An ineligible leader can promote an observer while waiting for its tasks to finish, and"
          + " then hand over to the new voter")
  void changesMembersWhileTasksEnd() {
    MachineDriver a = eligible(active("a", "b", "c:observer"), false);
    a.step(RESIGN);
    a.step(new Input.MembersChosen(a.withIdentities("a", "b", "c")));
    assertTrue(a.untilConfirmed().configuration().isVoter("c"));
    assertFalse(a.isActive());
    assertEquals(List.of(), a.asked(TimeoutNow.class));

    a.pass(HEARTBEAT).decline("b");
    a.acknowledge("c");
    a.step(new Input.TasksEnded(a.term()));
    assertEquals(List.of("c"), a.asked(TimeoutNow.class));
  }

  @Test
  @DisplayName("A leader's status reports whether a new configuration is being written to disk")
  void reportsStaging() {
    MachineDriver a = caretaker("a", "b:observer").withSlowDisk();
    a.step(new Input.MembersChosen(a.withIdentities("a", "b")));
    assertTrue(leading(a).staging());
    a.diskAnswers();
    assertFalse(leading(a).staging());
  }

  @Test
  @DisplayName("A leader can hand over only to a voter that is eligible and has replied recently")
  void canHandOverToAReadyVoter() {
    MachineDriver a = active("a", "b", "c");
    a.pass(HEARTBEAT).decline("b");
    assertFalse(leading(a).followers().get("b").eligible());
    assertEquals(a.nowNanos(), leading(a).followers().get("b").heardNanos());
    assertTrue(leading(a).canHandOver());

    for (long passed = 0; passed < MAX_ELECTION; passed += HEARTBEAT) {
      a.pass(HEARTBEAT).decline("b");
    }
    assertFalse(leading(a).canHandOver());
    a.acknowledge("c");
    assertTrue(leading(a).canHandOver());
  }

  @Test
  @DisplayName(
      "An ineligible leader steps down when it is asked to resign, even if no member can take over")
  void resignsWithoutASuccessor() {
    MachineDriver a = caretaker("a", "b:observer");
    a.step(RESIGN);
    assertEquals(HandOverOutcome.NO_SUCCESSOR, a.only(Effect.HandOverEnded.class).outcome());
    assertEquals(Role.FOLLOWER, a.role());
  }

  // ---- a leader that was active

  @Test
  @DisplayName(
      "In a replica cluster, an active leader that becomes ineligible to lead stays active until it"
          + " is asked to resign")
  void staysActiveUntilAsked() {
    MachineDriver a = keepLeading(eligible(active("a", "b", "c"), false));
    assertTrue(a.isActive());
    assertTrue(leading(a).active());
    assertTrue(leading(a).canHandOver());

    a.step(RESIGN);
    assertEquals(a.term(), a.only(Effect.EndTasks.class).term());
    assertFalse(a.isActive());
    assertFalse(leading(a).active());
  }

  @Test
  @DisplayName(
      "An ineligible leader that finds no successor during a hand-over remains leader, so that it"
          + " can promote an observer to take over")
  void becomesACaretaker() {
    MachineDriver a = leftWithoutSuccessor();
    assertEquals(List.of(), a.asked(TimeoutNow.class));
    assertFalse(leading(a).canHandOver());

    a.step(new Input.MembersChosen(a.withIdentities("a", "b", "c")));
    a.decline("b");
    a.acknowledge("c");
    assertTrue(leading(a).canHandOver());
    assertFalse(a.isActive());
    a.step(RESIGN);
    a.step(new Input.TasksEnded(a.term()));
    assertEquals("c", successor(a));
  }

  @Test
  @DisplayName(
      "An eligible replica that resigns as leader steps down once its tasks have finished, even if"
          + " no member can take over")
  void eligibleLeaderIsNoCaretaker() {
    MachineDriver a = active("a", "b:observer");
    a.step(RESIGN);
    a.step(new Input.TasksEnded(a.term()));
    assertEquals(Role.FOLLOWER, a.role());
  }

  // ---- successors that refuse

  @Test
  @DisplayName(
      "An ineligible leader remains leader while all possible successors are ineligible too, and"
          + " can hand over once one becomes eligible")
  void successorsAreIneligible() {
    MachineDriver a = caretaker("a", "b", "c");
    a.step(RESIGN);
    a.step(new Input.TasksEnded(a.term()));
    String first = successor(a);
    refuseToSucceed(a, first, Verdict.NOT_ELIGIBLE);
    assertFalse(leading(a).followers().get(first).eligible());
    refuseToSucceed(a, successor(a), Verdict.NOT_ELIGIBLE);
    assertFalse(leading(a).canHandOver());

    a.pass(HEARTBEAT).acknowledge(first);
    a.step(RESIGN);
    a.step(new Input.TasksEnded(a.term()));
    assertEquals(first, successor(a));
    assertNeverActive(a);
  }

  @Test
  @DisplayName(
      "An ineligible leader steps down if a TimeoutNow request goes unanswered, because the"
          + " successor may have received the request")
  void successorMayCampaign() {
    MachineDriver a = caretaker("a", "b", "c");
    a.step(RESIGN);
    a.step(new Input.TasksEnded(a.term()));
    String silent = successor(a);
    a.step(new Input.CallFailed(silent, a.lastCall(silent, TimeoutNow.class)));
    refuseToSucceed(a, successor(a), Verdict.NOT_ELIGIBLE);
    assertEquals(Role.FOLLOWER, a.role());
  }

  @Test
  @DisplayName(
      "An ineligible leader steps down if its successor refuses to take over for a reason"
          + " other than ineligibility")
  void successorIsUnavailable() {
    MachineDriver a = caretaker("a", "b");
    a.step(RESIGN);
    a.step(new Input.TasksEnded(a.term()));
    refuseToSucceed(a, "b", Verdict.UNAVAILABLE);
    assertEquals(Role.FOLLOWER, a.role());
  }

  // ---- eligible again

  @Test
  @DisplayName(
      "A leader that was elected while ineligible becomes active in the same term as soon as"
          + " it becomes eligible")
  void becomesActive() {
    MachineDriver a = caretaker("a", "b", "c");
    long term = a.term();
    assertTrue(eligible(a, true).isActive());
    assertEquals(
        List.of(new ElectionEvent.LeadershipGained(term)),
        a.events(ElectionEvent.LeadershipGained.class));
  }

  @Test
  @DisplayName(
      "An ineligible leader that becomes eligible during a hand-over completes the hand-over"
          + " without becoming active")
  void finishesItsHandOver() {
    MachineDriver a = caretaker("a", "b");
    a.step(RESIGN);
    eligible(a, true).step(new Input.TasksEnded(a.term()));
    assertEquals("b", successor(a));
    assertNeverActive(a);
  }

  @Test
  @DisplayName(
      "An ineligible leader that has given up its lease steps down on becoming eligible, and"
          + " must win a new term to become active")
  void needsANewTerm() {
    MachineDriver a = leftWithoutSuccessor();
    long term = a.term();
    assertEquals(Role.LEADER, a.role());
    assertEquals(Role.FOLLOWER, eligible(a, true).role());

    assertTrue(a.elect("b").isActive());
    assertEquals(term + 1, a.term());
  }
}
