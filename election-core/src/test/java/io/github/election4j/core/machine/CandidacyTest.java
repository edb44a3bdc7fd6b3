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
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.VoteRecord.Ballot;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Campaigning: Raft 5.2; design, section 3 rules 3 and 5. */
class CandidacyTest {

  @Test
  @DisplayName(
      "Raft 5.2: a follower starts a pre-vote if it receives no heartbeat for an election timeout")
  void silenceStartsACampaign() {
    MachineDriver a = MachineDriver.of("a", "b", "c");

    a.pass(MachineDriver.MIN_ELECTION - 1);
    assertEquals(Role.FOLLOWER, a.role());
    a.pass(MachineDriver.MAX_ELECTION - MachineDriver.MIN_ELECTION + 1);

    assertEquals(Role.PRE_CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "Raft 5.2: in a single step, a candidate persists its own vote and requests votes from all"
          + " other members")
  void votesForItselfFirst() {
    MachineDriver a = MachineDriver.of("a", "b", "c").untilPreCandidate();

    a.grantPreVote("b");

    assertEquals(new Ballot(1, Optional.of("a")), a.only(Effect.Persist.class).record().ballot());
    assertEquals(0, a.position(Effect.Persist.class));
    assertEquals(List.of("b", "c"), a.asked(PeerRequest.VoteRequest.class));
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 3: the only member of a cluster writes its own vote to disk"
          + " before it leads")
  void aloneItWritesFirst() {
    MachineDriver a = MachineDriver.of("a").withSlowDisk().pass(4 * MachineDriver.MAX_ELECTION);
    assertEquals(Role.CANDIDATE, a.role());

    a.diskAnswers();

    assertEquals(Role.LEADER, a.role());
    assertEquals(Optional.of("a"), a.durable().orElseThrow().ballot().vote());
  }

  @Test
  @DisplayName("Raft 5.2: a candidate wins with the votes of a majority of the full cluster")
  void majorityOfTheFullCluster() {
    List<String> all = List.of("a", "b", "c", "d", "e", "f", "g", "h", "i");
    for (int size = 2; size <= all.size(); size++) {
      MachineDriver a = MachineDriver.campaigning(all.subList(0, size).toArray(String[]::new));

      int votes = 1;
      while (a.role() == Role.CANDIDATE) {
        a.grantVote(all.get(votes), 0);
        votes++;
      }

      assertEquals(Role.LEADER, a.role());
      assertEquals(size / 2 + 1, votes, "votes of a cluster of " + size);
    }
  }

  @Test
  @DisplayName("A RoleChanged event includes the list of votes only if the new role is LEADER")
  void saysWhoseVotes() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c", "d", "e");
    a.grantVote("e", 0);
    a.grantVote("c", 0);
    a.pass(MachineDriver.MAX_ELECTION);

    List<List<String>> votes =
        a.events(ElectionEvent.RoleChanged.class).stream()
            .filter(change -> change.to() == Role.LEADER || !change.votes().isEmpty())
            .map(ElectionEvent.RoleChanged::votes)
            .toList();

    assertEquals(List.of(List.of("a", "c", "e")), votes);
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 3: a candidate does not count votes from observers or non-members")
  void countedFromVotersOnly() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c", "o:observer");
    PeerRequest.VoteRequest request = a.lastCall("b", PeerRequest.VoteRequest.class);

    a.reply(request, new PeerReply.VoteReply(a.answerHeader("o", request, Verdict.GRANTED), 0));
    a.reply(request, new PeerReply.VoteReply(a.answerHeader("x", request, Verdict.GRANTED), 0));

    assertEquals(Role.CANDIDATE, a.role());
  }

  @Test
  @DisplayName("Design, section 3 rule 3: a candidate does not count a vote from an earlier term")
  void countedOfThisTermOnly() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c");
    PeerRequest.VoteRequest old = a.lastCall("b", PeerRequest.VoteRequest.class);
    a.pass(MachineDriver.MAX_ELECTION);
    a.grantPreVote("c");

    a.reply(old, new PeerReply.VoteReply(a.answerHeader("b", old, Verdict.GRANTED), 0));

    assertEquals(2, a.term());
    assertEquals(Role.CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "Raft 5.2: a candidate becomes a follower when it receives a heartbeat with the same or"
          + " a higher term")
  void recognizesLeader() {
    MachineDriver sameTerm = MachineDriver.campaigning("a", "b", "c");
    MachineDriver newerTerm = MachineDriver.campaigning("a", "b", "c");

    PeerReply same = sameTerm.heartbeat("b", 1);
    assertTrue(same.granted() && newerTerm.heartbeat("b", 3).granted());
    assertEquals(Role.FOLLOWER, sameTerm.role());
    assertEquals(Role.FOLLOWER, newerTerm.role());
    assertEquals("b", sameTerm.view().leader().orElseThrow().id());
  }

  @Test
  @DisplayName("Raft 5.1: a candidate becomes a follower when refusals make a majority impossible")
  void lostElectionIsGivenUp() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c");

    a.refuseVote("b", Verdict.TERM_NOT_NEWER);
    assertEquals(Role.CANDIDATE, a.role());
    a.refuseVote("c", Verdict.TERM_NOT_NEWER);

    assertEquals(Role.FOLLOWER, a.role());
    assertEquals(Role.PRE_CANDIDATE, a.pass(MachineDriver.MAX_ELECTION).role());
  }

  @Test
  @DisplayName(
      "Raft 5.2: a candidate retries its vote request to an unavailable voter, and counts the vote"
          + " if the retry succeeds")
  void refusalIsNotForEver() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c");
    a.refuseVote("b", Verdict.UNAVAILABLE);

    a.pass(MachineDriver.HEARTBEAT);
    assertTrue(a.asked(PeerRequest.VoteRequest.class).contains("b"));
    a.grantVote("b", 0);

    assertEquals(Role.LEADER, a.role());
  }

  @Test
  @DisplayName("Raft 5.2: election timeouts are chosen at random from a fixed interval")
  void timeoutsAreSpread() {
    Set<Long> drawn = new HashSet<>();
    for (int seed = 0; seed < 200; seed++) {
      drawn.add(firstDeadlineMillis(seed));
    }

    assertTrue(drawn.stream().allMatch(timeout -> timeout >= MachineDriver.MIN_ELECTION));
    assertTrue(drawn.stream().allMatch(timeout -> timeout < MachineDriver.MAX_ELECTION));
    assertTrue(drawn.size() > 75, "distinct milliseconds: " + drawn.size());
  }

  @Test
  @DisplayName("Raft 5.2: a new random timeout is drawn for each election")
  void timeoutIsDrawnAnew() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    Set<Long> lengths = new HashSet<>();

    for (int campaign = 0; campaign < 10; campaign++) {
      a.heartbeat("b", 1);
      long since = a.nowNanos();
      a.untilPreCandidate();
      lengths.add((a.nowNanos() - since) / MachineDriver.MILLISECOND);
    }

    assertTrue(lengths.size() > 4, "lengths: " + lengths);
  }

  @Test
  @DisplayName(
      "Design, section 3: a follower times out even if the minimum and maximum timeouts are equal")
  void noSpread() {
    MachineSettings normal = MachineDriver.settings(Activation.WHEN_EXCLUSIVE, 1);
    MachineSettings fixed =
        TestSettings.fixed(
            new MachineSettings.Timing(
                normal.timing().heartbeatNanos(),
                normal.timing().minElectionNanos(),
                normal.timing().minElectionNanos(),
                normal.timing().handOverNanos(),
                0),
            normal.promiseNanos(),
            0.1,
            1,
            Activation.WHEN_EXCLUSIVE);
    List<Member> members = MachineDriver.membersOf("a", "b", "c");

    MachineDriver a = MachineDriver.of(members, fixed, Optional.empty());
    a.pass(MachineDriver.MIN_ELECTION);

    assertEquals(Role.PRE_CANDIDATE, a.role());
    assertFalse(a.isActive());
  }

  private static long firstDeadlineMillis(int seed) {
    List<Member> members = MachineDriver.membersOf("a", "b", "c");
    ElectionMachine machine =
        new ElectionMachine(
            new NodeIdentity(members.getFirst(), 1, 1),
            MachineDriver.settings(Activation.WHEN_EXCLUSIVE, 1),
            Optional.empty(),
            MachineDriver.bootstrapped(members),
            new SplittableRandom(seed));
    return machine.step(new Input.Started(), 0).stream()
        .filter(Effect.ArmTimer.class::isInstance)
        .map(effect -> ((Effect.ArmTimer) effect).atNanos() / MachineDriver.MILLISECOND)
        .findFirst()
        .orElseThrow();
  }

  @Test
  @DisplayName(
      "The RPC timeout of a vote request lies between the minimum and the maximum election timeout")
  void patience() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c");

    List<Effect.Call> calls =
        a.every(Effect.Call.class).stream()
            .filter(call -> call.request() instanceof PeerRequest.VoteRequest)
            .toList();
    assertEquals(2, calls.size());
    for (Effect.Call call : calls) {
      long millis = call.timeoutNanos() / MachineDriver.MILLISECOND;
      assertTrue(millis >= MachineDriver.MIN_ELECTION, call::toString);
      assertTrue(millis <= MachineDriver.MAX_ELECTION, call::toString);
    }
  }

  @Test
  @DisplayName(
      "An observer that has not received a heartbeat for a long time considers the leader unknown"
          + " and polls the members")
  void observerForgets() {
    MachineDriver o = MachineDriver.following(1, "o:observer", "a", "b");
    assertTrue(o.view().leader().isPresent());

    o.pass(1_000);

    assertTrue(o.view().leader().isEmpty());
    assertFalse(o.effects(Effect.Call.class).isEmpty());
  }
}
