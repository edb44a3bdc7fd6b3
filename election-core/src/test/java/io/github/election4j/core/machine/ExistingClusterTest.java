/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static io.github.election4j.core.machine.FoundersTest.NO_RECORD;
import static io.github.election4j.core.machine.FoundersTest.SETTINGS;
import static io.github.election4j.core.machine.FoundersTest.founder;
import static io.github.election4j.core.machine.FoundersTest.warnings;
import static io.github.election4j.core.machine.MachineDriver.MILLISECOND;
import static io.github.election4j.core.machine.MachineDriver.membersOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.ReplyHeader.LeaderHint;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Design, section 5 rule 12. {@code EmptyStartRun} has the same cases with random faults. */
@DisplayName("Bootstrapping when a cluster may already exist")
class ExistingClusterTest {

  private static final Hints LED_BY_X =
      new Hints(Optional.of(new LeaderHint(4, "x")), Optional.empty(), Optional.empty());

  private static ReplyHeader anonymous(
      String from, PeerRequest request, Verdict verdict, long term, Hints hints) {
    // A member includes its incarnation in a refusal only until its bootstrap is over.
    Sender sender = new Sender(from, term == 0 ? 1 : 0, ConfigurationMember.UNKNOWN_IDENTITY);
    return new ReplyHeader(sender, term, request.header().round(), verdict, hints);
  }

  private static void refuse(
      MachineDriver asking,
      PeerRequest request,
      String from,
      Verdict verdict,
      long term,
      Hints hints) {
    asking.reply(
        request, new PeerReply.PreVoteReply(anonymous(from, request, verdict, term, hints)));
  }

  // ---- listed founders

  @Test
  @DisplayName(
      "An initial member abandons its bootstrap as soon as an existing cluster replies with"
          + " WRONG_IDENTITY or NOT_A_MEMBER")
  void refusedFounder() {
    for (Verdict verdict : List.of(Verdict.WRONG_IDENTITY, Verdict.NOT_A_MEMBER)) {
      MachineDriver b = founder("b", "a", "c");
      Configuration list = b.configuration();

      refuse(b, b.lastCall("a", PreVoteRequest.class), "a", verdict, 4, LED_BY_X);
      b.pass(60_000);

      assertFalse(b.request(new PreVoteRequest(b.header("c", 0), 1, list)).granted());
      assertEquals(Configuration.NONE, b.durable().orElseThrow().configuration());
      assertTrue(warnings(b).getFirst().contains("waits to be added"), warnings(b)::toString);
    }
  }

  @Test
  @DisplayName(
      "A sole initial member delays its bootstrap long enough for an existing leader with the"
          + " longest timeouts to make contact")
  void loneFounderWaitsForTheCeiling() {
    List<Member> alone = membersOf("a");
    MachineSettings stretching = SETTINGS.stretchingUpTo(2_000 * MILLISECOND);
    MachineDriver a =
        new MachineDriver(alone, Configurations.bootstrap(alone), stretching, NO_RECORD);

    assertEquals(Role.FOLLOWER, a.pass(2_500).role());
    assertTrue(a.pass(250).isActive());
  }

  @Test
  @DisplayName(
      "A joining member waits as long as an initial member does before granting a pre-vote in the"
          + " cluster's first election")
  void joinerWaits() {
    MachineDriver b = new MachineDriver(membersOf("b"), Configuration.NONE, SETTINGS, NO_RECORD);
    Configuration list = Configurations.bootstrap(membersOf("a", "b", "c"));

    assertFalse(b.request(new PreVoteRequest(b.header("c", 0), 1, list)).granted());
    assertTrue(
        b.pass(FoundersTest.WAIT).request(new PreVoteRequest(b.header("c", 0), 1, list)).granted());
  }

  @Test
  @DisplayName(
      "An initial member that receives a vote request from an existing cluster abandons its"
          + " bootstrap and adopts that cluster's configuration")
  void askedForAVote() {
    MachineDriver a = founder("a", "b", "c");
    a.request(new PreVoteRequest(a.header("b", 0), 1, a.configuration()));
    Configuration grown = FoundersTest.grown(a, 4, "a", "b", "c", "d", "e");

    a.request(new PeerRequest.VoteRequest(a.header("c", 5), grown, MILLISECOND, Optional.empty()));

    assertEquals(grown, a.configuration());
    assertEquals(Role.OBSERVER, a.pass(60_000).role());
  }

  @Test
  @DisplayName(
      "A process pause does not count towards the time that an initial member waits for an"
          + " existing cluster to contact it")
  void pausedFounder() {
    MachineDriver a = founder("a").pass(200).standStill(10_000);

    assertEquals(Role.FOLLOWER, a.pass(FoundersTest.WAIT - 300).role());
    assertTrue(a.pass(200).isActive());
  }

  @Test
  @DisplayName(
      "Once an initial member has found an existing cluster, it never bootstraps from the initial"
          + " member list, even after a restart")
  void yieldedAndRestarted() {
    MachineDriver b = founder("b", "a", "c");
    Configuration list = b.configuration();
    refuse(b, b.lastCall("a", PreVoteRequest.class), "a", Verdict.WRONG_IDENTITY, 4, Hints.NONE);

    b = founder(Activation.WHEN_EXCLUSIVE, b.durable(), "b", "a", "c").pass(60_000);

    assertFalse(b.request(new PreVoteRequest(b.header("c", 0), 1, list)).granted());
  }

  // ---- members of the cluster

  @Test
  @DisplayName(
      "If a peer refuses a heartbeat because it lacks the current configuration, the leader sends"
          + " the configuration immediately")
  void answeredByAnEmptyMember() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c").pass(MachineDriver.HEARTBEAT);
    Heartbeat plain = a.lastCall("b", Heartbeat.class);

    refuseHeartbeat(a, plain);
    Heartbeat full = a.lastCall("b", Heartbeat.class);
    refuseHeartbeat(a, full);

    assertEquals(Optional.empty(), plain.configuration());
    assertEquals(Optional.of(a.configuration()), full.configuration());
    assertEquals(List.of(), a.calls(Heartbeat.class), "a second refusal must not cause a loop");
  }

  private static void refuseHeartbeat(MachineDriver leader, Heartbeat request) {
    ReplyHeader header = anonymous("b", request, Verdict.NOT_A_MEMBER, 0, Hints.NONE);
    leader.reply(request, new PeerReply.HeartbeatReply(header, Configuration.NONE.id()));
  }

  @Test
  @DisplayName(
      "When a member reconnects, both the leader and a follower immediately send it the"
          + " configuration")
  void reconnected() {
    for (MachineDriver a :
        List.of(
            MachineDriver.confirmed("a", "b", "c"), MachineDriver.following(3, "a", "b", "c"))) {
      a.step(new Input.PeerReconnected("c"));

      Effect.Call call = a.every(Effect.Call.class).getLast();
      assertEquals("c", call.peer());
      assertEquals(Optional.of(a.configuration()), Configurations.shownIn(call.request()));
      a.step(new Input.PeerReconnected("stranger"));
      assertEquals(List.of(), a.every(Effect.Call.class));
    }
  }

  // ---- discovered founders

  private static MachineDriver discovering() {
    return lookUp(
        new MachineDriver(membersOf("a"), Configuration.NONE, SETTINGS, NO_RECORD), "x", "y");
  }

  private static MachineDriver lookUp(MachineDriver a, String... others) {
    a.step(new Input.FoundersDiscovered(membersOf("a", "b", "c"), membersOf(others)));
    return a;
  }

  private static void answer(
      MachineDriver a, String from, Verdict verdict, long term, Hints hints) {
    PeerRequest request =
        a.effects(Effect.CallNonMember.class).reversed().stream()
            .filter(call -> call.peer().id().equals(from))
            .findFirst()
            .orElseThrow()
            .request();
    refuse(a, request, from, verdict, term, hints);
  }

  @Test
  @DisplayName(
      "A member bootstraps with a discovered member list only while all other discovered"
          + " members report that they have no list")
  void asksTheOthers() {
    MachineDriver a = discovering();
    answer(a, "x", Verdict.NOT_A_VOTER, 0, Hints.NONE);
    assertEquals(Configuration.NONE, a.configuration());

    answer(a, "y", Verdict.NOT_A_VOTER, 0, Hints.NONE);
    assertEquals(Configurations.discovered(membersOf("a", "b", "c")), a.configuration());

    assertEquals(Configuration.NONE, lookUp(a, "x", "y", "z").configuration());
    answer(a, "z", Verdict.FOUNDERS_DIFFER, 0, Hints.NONE);
    assertEquals(Configuration.NONE, a.configuration());
    assertEquals(List.of(), warnings(a));
  }

  @Test
  @DisplayName(
      "An initial member abandons its bootstrap on discovering a member of an existing cluster,"
          + " even if the discovered member later disappears")
  void otherHasACluster() {
    MachineDriver a = discovering();

    answer(a, "x", Verdict.FOUNDERS_DIFFER, 4, LED_BY_X);

    assertEquals(Configuration.NONE, lookUp(a).configuration());
    assertTrue(warnings(a).getFirst().contains("waits to be added"), warnings(a)::toString);
  }

  @Test
  @DisplayName(
      "An initial member postpones its bootstrap indefinitely, with a warning, while a"
          + " discovered member does not reply")
  void otherIsSilent() {
    MachineDriver a = discovering();
    answer(a, "x", Verdict.NOT_A_VOTER, 0, Hints.NONE);

    lookUp(a.pass(SlowRestart.NANOS / MachineDriver.MILLISECOND + 1), "x", "y");

    assertEquals(Configuration.NONE, a.configuration());
    assertEquals(1, warnings(a).size());
    assertTrue(warnings(a).getFirst().contains("'y' at y:1"), warnings(a)::toString);
  }

  @Test
  @DisplayName(
      "A discovered peer's report that it has no member list expires after a few lookups, or when"
          + " the receiving member restarts")
  void consentAges() {
    MachineDriver a = lookUp(discovering(), "x");
    answer(a, "x", Verdict.NOT_A_VOTER, 0, Hints.NONE);
    MachineDriver restarted =
        new MachineDriver(membersOf("a"), Configuration.NONE, SETTINGS, a.durable());

    assertEquals(3, lookUp(lookUp(lookUp(a, "x"), "x"), "x").configuration().members().size());
    assertEquals(Configuration.NONE, lookUp(a, "x").configuration());
    assertEquals(Configuration.NONE, restarted.configuration());
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1})
  @DisplayName(
      "An initial member abandons its bootstrap if a peer does not list it, even if the peer knows"
          + " no leader")
  void notListedByPeer(long term) {
    MachineDriver a = lookUp(discovering(), "x");

    answer(a, "x", Verdict.NOT_A_MEMBER, term, Hints.NONE);

    assertEquals(Configuration.NONE, lookUp(a).configuration());
    assertTrue(warnings(a).getFirst().contains("does not list this member"), warnings(a)::toString);
  }
}
