/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.simulation.checks.LongSearch;
import io.github.election4j.simulation.checks.Run;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** {@code -Dgrowing.runs} is the number of seeds. */
@DisplayName("A cluster whose membership has changed")
@LongSearch
class GrowingClusterTest {

  private static final long RUNS = Long.getLong("growing.runs", 4);

  @Test
  @DisplayName(
      "After a cluster has grown, processes that start with empty state directories do not"
          + " form a second cluster")
  void emptyStarts() {
    requireNoViolation(EmptyStartRun::new);
  }

  @Test
  @DisplayName(
      "After a membership change, a surviving quorum stops reporting the lost leader, and elects a"
          + " leader once a member is eligible")
  void survivors() {
    requireNoViolation(SurvivorsRun::new);
  }

  private static void requireNoViolation(LongFunction<Run> runs) {
    for (long seed = 1; seed <= RUNS; seed++) {
      assertEquals(Optional.empty(), runs.apply(seed).violation(), "seed " + seed);
    }
  }
}
