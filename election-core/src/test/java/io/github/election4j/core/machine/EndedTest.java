/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionEvent.LeadershipLost;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Effect.HandOverOutcome;
import io.github.election4j.core.machine.Effect.MembersOutcome;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A member that has closed or failed")
class EndedTest {

  @Test
  @DisplayName(
      "A closed member returns NOT_LEADER for a request to resign or to change the members")
  void orders() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c");
    a.step(new Input.CloseRequested());
    a.step(new Input.ResignRequested(Optional.empty()));
    assertEquals(HandOverOutcome.NOT_LEADER, a.only(Effect.HandOverEnded.class).outcome());
    a.step(new Input.MembersProposed(a.members()));
    assertEquals(MembersOutcome.NOT_LEADER, a.only(Effect.MembersProgress.class).outcome());
    assertEquals(Role.CLOSED, a.role());
  }

  @Test
  @DisplayName("A leader whose disk fails enters the FAILED role and reports the reason")
  void disk() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c");
    a.step(new Input.Failed("the disk is full"));
    assertEquals(Role.FAILED, a.role());
    assertEquals(Optional.of("the disk is full"), a.view().cluster().failure());
    assertEquals(1, a.events(LeadershipLost.class).size());
  }

  @Test
  @DisplayName(
      "A member that fails while processing an input still publishes the resulting events, but"
          + " does not send any requests")
  void faultInStep() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c");
    a.standStill(10_000);
    a.step(new Input.ReplyReceived("b", null, null));
    assertEquals(Role.FAILED, a.role());
    assertTrue(
        a.view()
            .cluster()
            .failure()
            .orElseThrow()
            .startsWith("internal error in the election rules"));
    assertEquals(1, a.events(LeadershipLost.class).size());
    assertTrue(a.every(Effect.Call.class).isEmpty());
    assertTrue(a.every(Effect.ArmTimer.class).isEmpty());
    assertFalse(a.every(Effect.Publish.class).isEmpty());
  }

  @Test
  @DisplayName(
      "A member that fails because of a violated invariant refuses the request that it was"
          + " processing")
  void brokenInvariant() {
    MachineDriver asking = MachineDriver.of("b", "a", "c").untilPreCandidate();
    PreVoteRequest request = asking.lastCall("a", PreVoteRequest.class);
    ElectionMachine machine =
        new ElectionMachine(
            new NodeIdentity(asking.members().get(1), 7, 99),
            TestSettings.machine(TestSettings.LOCAL),
            Optional.empty(),
            asking.configuration(),
            new SplittableRandom(1));
    assertEquals(asking.members().get(1), machine.self());
    List<Effect> effects =
        machine.step(new Input.RequestReceived(5, request, Input.Caller.UNKNOWN), 0);
    Effect.Respond refused =
        effects.stream()
            .filter(Effect.Respond.class::isInstance)
            .map(Effect.Respond.class::cast)
            .findFirst()
            .orElseThrow();
    assertEquals(5, refused.number());
    assertEquals(Verdict.UNAVAILABLE, refused.reply().header().verdict());
    assertTrue(machine.view().cluster().failure().orElseThrow().contains("must be started first"));
  }

  @Test
  @DisplayName(
      "The machine gets the configured yieldAfter period, and nine tenths of the heartbeat"
          + " interval")
  void settings() {
    MachineSettings settings = TestPlan.local().yieldAfter(Duration.ofNanos(7)).machineSettings();
    assertEquals(7, settings.timing().yieldNanos());
    assertEquals(
        TestSettings.LOCAL.timing().heartbeatInterval().toNanos() / 10 * 9,
        settings.timing().heartbeatNanos());
  }
}
