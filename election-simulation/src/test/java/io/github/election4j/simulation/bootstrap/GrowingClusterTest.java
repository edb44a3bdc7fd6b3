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
@DisplayName("A cluster that has changed its members")
@LongSearch
class GrowingClusterTest {

  private static final long RUNS = Long.getLong("growing.runs", 4);

  @Test
  @DisplayName("stays the only one, whichever processes start empty")
  void emptyStarts() {
    requireNoViolation(EmptyStartRun::new);
  }

  @Test
  @DisplayName("forgets a lost leader, and elects the only eligible member of a connected quorum")
  void survivors() {
    requireNoViolation(SurvivorsRun::new);
  }

  private static void requireNoViolation(LongFunction<Run> runs) {
    for (long seed = 1; seed <= RUNS; seed++) {
      assertEquals(Optional.empty(), runs.apply(seed).violation(), "seed " + seed);
    }
  }
}
