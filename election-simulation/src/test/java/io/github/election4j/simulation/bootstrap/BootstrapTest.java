/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.internal.engine.ElectionPlan;
import io.github.election4j.simulation.bootstrap.BootstrapRun.BootstrapPlan;
import io.github.election4j.simulation.checks.LongSearch;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Founders that were given other lists, in every way that lists overlap and in every order of
 * arrival: design, section 5 rule 12. {@code -Dbootstrap.runs} is how many runs are drawn at
 * random, and lets four founders be given lists in all ways.
 */
@DisplayName("Initial members that are configured with different member lists")
class BootstrapTest {

  private static final int DEFAULT_RUNS = 30;
  private static final long RUNS = Long.getLong("bootstrap.runs", DEFAULT_RUNS);

  /** One in so many of the splits of four, prime to the number of lists. */
  private static final long EVERY = Long.getLong("bootstrap.every", 97);

  @Test
  @Tag("thorough")
  @DisplayName(
      "Two or three initial members never have two active leaders, for any combination of member"
          + " lists and start order")
  void twoOrThree() {
    for (int founders = 2; founders <= 3; founders++) {
      for (long split = 0; split < BootstrapPlan.splits(founders); split++) {
        for (int gaps = 0; gaps < 1 << (2 * (founders - 1)); gaps++) {
          runBoth(BootstrapPlan.of(founders, split, gaps));
        }
      }
    }
  }

  @Test
  @Tag("thorough")
  @LongSearch
  @DisplayName(
      "Four or five initial members with random member lists and random start times never have"
          + " two active leaders")
  void fourOrFive() {
    SplittableRandom random = new SplittableRandom(4);
    for (long run = 0; run < RUNS; run++) {
      int founders = 4 + random.nextInt(2);
      long split = random.nextLong(BootstrapPlan.splits(founders));
      int gaps = random.nextInt(1 << (2 * (founders - 1)));
      runBoth(BootstrapPlan.of(founders, split, gaps));
    }
  }

  @Test
  @LongSearch
  @DisplayName(
      "Four initial members that are configured with different member lists never have two active"
          + " leaders")
  void four() {
    SplittableRandom random = new SplittableRandom(4);
    for (long split = 0; split < BootstrapPlan.splits(4); split += EVERY) {
      runBoth(BootstrapPlan.of(4, split, random.nextInt(1 << 6)));
    }
  }

  @Test
  @DisplayName(
      "The leader contacts an initial member that starts late, even while the transport resends"
          + " heartbeats to the other members")
  void lateFounderWhileHeartbeatsAreRepeated() {
    assertEquals(
        Optional.empty(),
        new BootstrapRun(BootstrapPlan.random(492), TestSettings.MAJORITY).violation());
    assertEquals(
        Optional.empty(),
        new BootstrapRun(BootstrapPlan.random(1067), TestSettings.MAJORITY).violation());
  }

  @Test
  @LongSearch
  @DisplayName(
      "Initial members with different member lists never have two active leaders if a member that"
          + " is on both lists could be contacted")
  void anyNumber() {
    long beyondReach = 0;
    for (long seed = 1; seed <= RUNS; seed++) {
      BootstrapRun run = new BootstrapRun(BootstrapPlan.random(seed), TestSettings.MAJORITY);
      run.run();
      new BootstrapRun(BootstrapPlan.random(seed), ElectionPlan.ALL_FOUNDERS).run();
      beyondReach += run.wasBeyondReach() ? 1 : 0;
    }
    assertTrue(beyondReach < RUNS / 4, beyondReach + " runs had two clusters beyond reach");
  }

  @ParameterizedTest
  @ValueSource(longs = {139065059, 139130149, 139211225, 139243495})
  @DisplayName(
      "By default, two lists whose only common member starts late form at most one cluster")
  void commonMemberStartsLate(long seed) {
    BootstrapRun run = new BootstrapRun(BootstrapPlan.random(seed), ElectionPlan.ALL_FOUNDERS);

    assertEquals(Optional.empty(), run.violation());
    assertFalse(run.wasBeyondReach());
  }

  @ParameterizedTest
  @ValueSource(
      longs = {
        1799491240833798L,
        1799496802571389L,
        1799496802575960L,
        1799496804525590L,
        1799496804542500L
      })
  @DisplayName(
      "If a majority may bootstrap, two lists can form two clusters when the later election begins"
          + " before their common member can report the earlier one")
  void electionBeginsBeforeCommonMemberKnows(long seed) {
    BootstrapRun run = new BootstrapRun(BootstrapPlan.random(seed), TestSettings.MAJORITY);

    assertEquals(Optional.empty(), run.violation());
    assertTrue(run.wasBeyondReach());
  }

  private static void runBoth(BootstrapPlan plan) {
    new BootstrapRun(plan, ElectionPlan.ALL_FOUNDERS).run();
    new BootstrapRun(plan, TestSettings.MAJORITY).run();
  }
}
