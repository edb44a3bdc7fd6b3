/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bootstrap;

import io.github.election4j.simulation.bootstrap.GatheringRun.GatheringPlan;
import io.github.election4j.simulation.checks.LongSearch;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Founders that find one another: design, section 5 rule 16. {@code -Dgathering.runs} is how many
 * runs are drawn at random, and {@code -Dgathering.every=1} lets four see one another in all ways.
 */
@DisplayName("Processes that discover each other")
@LongSearch
class GatheringTest {

  private static final int DEFAULT_RUNS = 25;
  private static final long RUNS = Long.getLong("gathering.runs", DEFAULT_RUNS);
  private static final int EVERY = Integer.getInteger("gathering.every", 3);

  @Test
  @Tag("thorough")
  @DisplayName(
      "Four processes that discover each other in any order bootstrap a single cluster with three"
          + " initial members")
  void four() {
    SplittableRandom random = new SplittableRandom(4);
    for (int way = 0; way < GatheringPlan.ways(); way += EVERY) {
      new GatheringRun(GatheringPlan.ofFour(way, random.nextInt(27))).run();
    }
  }

  @Test
  @DisplayName(
      "Processes that discover each other bootstrap a single cluster, despite lost messages"
          + " and crashes")
  void anyNumber() {
    for (long seed = 1; seed <= RUNS; seed++) {
      new GatheringRun(GatheringPlan.random(seed)).run();
    }
  }
}
