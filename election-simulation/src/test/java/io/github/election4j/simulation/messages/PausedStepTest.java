/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.machine.Input;
import io.github.election4j.core.testkit.Nanos;
import io.github.election4j.simulation.messages.NodeFaults.Hazard;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A leader's thread is paused in a step that ends its lease, before it publishes that. One follower
 * keeps confirming beats. The other follower was cut off, and now asks for the leader's vote.
 */
@DisplayName("A leader that is paused in a step that ends its lease")
class PausedStepTest {

  private static final int SEEDS = 10;

  enum Cause {
    RESET,
    CLOCK_JUMP,
    HAND_OVER,
    HAND_OVER_WITH_OVERRUN,
    CLOSE_AND_RESTART
  }

  private static final class PausedStep extends PlayedCluster {
    private final Cause cause;
    private boolean renewedDuringPause;

    PausedStep(long seed, Cause cause) {
      super(alike(members(3)), Nanos.MILLISECOND, new SplittableRandom(seed), true);
      this.cause = cause;
    }

    @Override
    boolean transportsRepeat() {
      return true;
    }

    @Override
    public void run() {
      startAll();
      SimulatedNode leader = awaitLeader("at first");
      int cutOff = (leader.index() + 1) % 3;
      network().link(leader.index(), cutOff).cut();
      network().link(cutOff, leader.index()).cut();
      pass(4 * UNIT);
      leader.expect(Hazard.atStopOfBeats(() -> stallAndHeal(leader)));
      endLease(leader);
      pass(5 * HEARTBEAT);
      leader.start();
      pass(4 * UNIT);
      awaitLeader("after the pause");
    }

    private void endLease(SimulatedNode leader) {
      if (cause == Cause.HAND_OVER_WITH_OVERRUN) {
        leader.letTasksOverrun();
      }
      leader.deliver(
          switch (cause) {
            case RESET -> new Input.ResetRequested();
            case CLOCK_JUMP -> new Input.ClockJumped(Nanos.SECOND);
            case HAND_OVER, HAND_OVER_WITH_OVERRUN -> new Input.ResignRequested(Optional.empty());
            case CLOSE_AND_RESTART -> new Input.CloseRequested();
          });
    }

    private void stallAndHeal(SimulatedNode leader) {
      long untilNanos = leader.view().lease().untilNanos();
      leader.stallInStep(4 * HEARTBEAT);
      renewedDuringPause = leader.view().lease().untilNanos() - untilNanos > 0;
      network().heal();
    }
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName(
      "Design, section 4 rule 18: the next leader waits for a lease that beats have renewed during"
          + " the step, unless the old leader releases it")
  void nextLeaderWaits(Cause cause) {
    for (long seed = 0; seed < SEEDS; seed++) {
      PausedStep run = new PausedStep(seed, cause);
      assertEquals(Optional.empty(), run.violation(), "seed " + seed);
      assertTrue(run.renewedDuringPause, "seed " + seed);
    }
  }
}
