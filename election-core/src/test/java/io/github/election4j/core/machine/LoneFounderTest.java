/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static io.github.election4j.core.machine.FoundersTest.NO_RECORD;
import static io.github.election4j.core.machine.FoundersTest.SETTINGS;
import static io.github.election4j.core.machine.FoundersTest.WAIT;
import static io.github.election4j.core.machine.FoundersTest.founder;
import static io.github.election4j.core.machine.FoundersTest.grown;
import static io.github.election4j.core.machine.FoundersTest.heartbeat;
import static io.github.election4j.core.machine.FoundersTest.warnings;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The first election of a cluster: design, section 5 rule 12. */
@DisplayName("A member that is the only initial member of its cluster")
class LoneFounderTest {

  @Test
  @DisplayName(
      "A sole initial member that has lost its disk does not form a new cluster if the existing"
          + " leader makes contact in time")
  void loneFounderListens() {
    MachineDriver a = founder("a").pass(WAIT - 1);

    assertTrue(heartbeat(a, "b", grown(a, 6, "a", "b", "c")).granted());
    a.pass(5_000);

    assertEquals(Role.OBSERVER, a.role());
    assertTrue(a.events(ElectionEvent.LeadershipGained.class).isEmpty());
    assertTrue(warnings(a).getLast().contains("has no vote: its state directory"), a::toString);
  }

  @Test
  @DisplayName(
      "A sole initial member that has elected itself steps down when any member presents a newer"
          + " configuration")
  void loneFounderStandsDown() {
    MachineDriver a = founder("a").pass(WAIT + MachineDriver.HEARTBEAT);
    assertTrue(a.isActive());

    // The last configuration that the founder wrote: no later term can be won without its vote.
    Configuration last = grown(a, 1, "a", "b");
    assertFalse(a.request(new PreVoteRequest(a.header("b", 1), 2, last)).granted());
    assertEquals(Role.OBSERVER, a.role());
    assertFalse(a.isActive());
    assertEquals(
        List.of(Cause.OVERTAKEN),
        a.effects(Effect.Announce.class).stream()
            .filter(told -> told.event() instanceof ElectionEvent.LeadershipLost)
            .map(Effect.Announce::cause)
            .toList());
  }

  @Test
  @DisplayName(
      "A sole initial member that has elected itself steps down when contacted by its original"
          + " cluster after a disaster recovery")
  void loneFounderOfRecoveredCluster() {
    MachineDriver a = founder("a").pass(WAIT + MachineDriver.HEARTBEAT);
    long term = (1L << 40) + 6;
    Configuration shown = grown(a, term, "a", "b", "c");

    PeerReply reply =
        a.request(new Heartbeat(a.header("b", term), 1_000_000, shown.id(), Optional.of(shown)));

    assertTrue(reply.granted());
    assertEquals(Role.OBSERVER, a.role());
    assertEquals(term, a.term());
  }

  @Test
  @DisplayName(
      "A sole initial member that has elected itself steps down when contacted by its original"
          + " cluster, even if that cluster's term is lower")
  void loneFounderOfOvertakenCluster() {
    MachineDriver a = founder("a").pass(WAIT + MachineDriver.HEARTBEAT);
    for (int starts = 0; starts < 9; starts++) {
      a = founder(Activation.WHEN_EXCLUSIVE, a.durable(), "a");
    }
    boolean before = a.isActive();
    long term = a.term();

    assertFalse(heartbeat(a, "b", grown(a, 6, "a", "b", "c")).granted());
    a.pass(5_000);

    assertTrue(before && term > 6);
    assertEquals(Role.OBSERVER, a.role());
    assertTrue(warnings(a).getLast().contains("has no vote: its state directory"), a::toString);
    assertFalse(founder(Activation.WHEN_EXCLUSIVE, a.durable(), "a").isActive());
  }

  @Test
  @DisplayName(
      "A leader that has removed all other members keeps leading if a removed member sends"
          + " an older configuration")
  void soleSurvivor() {
    MachineDriver a = MachineDriver.confirmed("a", "b");
    Configuration former = a.changed(a.term() - 1, 40, "a", "b");
    a.step(new Input.MembersProposed(MachineDriver.membersOf("a")));
    a.acknowledge("b");

    heartbeat(a, "b", former);

    assertEquals(1, a.configuration().members().size());
    assertTrue(a.isActive());
  }

  @Test
  @DisplayName(
      "A sole initial member starts its wait for an existing cluster only after its first vote"
          + " record is on disk")
  void loneFounderWithSlowDisk() {
    List<Member> alone = MachineDriver.membersOf("a");
    ElectionMachine a =
        new ElectionMachine(
            new NodeIdentity(alone.getFirst(), 7, 99),
            SETTINGS,
            NO_RECORD,
            Configurations.bootstrap(alone),
            new SplittableRandom(1));
    a.step(new Input.Started(), 0);

    a.step(new Input.TimerFired(), 1_000 * MachineDriver.MILLISECOND);
    a.step(new Input.TimerFired(), 2_000 * MachineDriver.MILLISECOND);
    assertEquals(Role.FOLLOWER, a.view().role());
    a.step(new Input.TimerFired(), 2_298 * MachineDriver.MILLISECOND);
    a.step(new Input.RecordDurable(), 2_299 * MachineDriver.MILLISECOND);
    for (long millis = 2_300; millis < 2_299 + WAIT; millis += MachineDriver.HEARTBEAT) {
      a.step(new Input.TimerFired(), millis * MachineDriver.MILLISECOND);
    }
    assertEquals(Role.FOLLOWER, a.view().role());
    a.step(
        new Input.TimerFired(),
        (2_300 + WAIT + MachineDriver.HEARTBEAT) * MachineDriver.MILLISECOND);

    assertEquals(Role.CANDIDATE, a.view().role());
  }

  @Test
  @DisplayName(
      "A sole initial member counts its wait for an existing cluster from when its server listens")
  void loneFounderWithLateServer() {
    MachineDriver a = founder("a");
    a.step(new Input.ReachabilityChanged(false));
    a.pass(3 * WAIT);
    a.step(new Input.ReachabilityChanged(true));
    a.pass(WAIT - 1);
    assertEquals(0, a.term());

    a.pass(2 * MachineDriver.HEARTBEAT);
    assertTrue(a.isActive());
  }

  @Test
  @DisplayName(
      "A pause extends the wait for an existing cluster once, however many inputs follow the pause")
  void pauseCountsOnce() {
    MachineDriver a = founder("a").pass(WAIT / 2).standStill(10_000);
    for (int input = 0; input < 5; input++) {
      a.step(new Input.ResignRequested(Optional.empty()));
    }

    a.pass(WAIT / 2 - 2 * MachineDriver.HEARTBEAT);
    assertEquals(0, a.term());
    a.pass(4 * MachineDriver.HEARTBEAT);
    assertTrue(a.isActive());
  }
}
