/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.resumption;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.checks.LongSearch;
import io.github.election4j.simulation.checks.Resumptions;
import io.github.election4j.simulation.checks.Seeds;
import io.github.election4j.simulation.checks.Summary;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** {@code -Dmachines.runs} and the options of {@link Seeds} choose other seeds. */
@DisplayName("State machines whose leaders may resume every expired lease")
class MachinesTest {

  /** CI asks for more. */
  private static final long RUNS = Long.getLong("machines.runs", 30);

  @Test
  @LongSearch
  @DisplayName("No lease resumes after another member was active")
  void resumeSafely() {
    Resumptions resumptions = new Resumptions();
    long overtakenLeaders = 0;
    long runs = 0;
    for (long seed : Seeds.of(RUNS)) {
      MachinesRun run = new MachinesRun(seed);
      assertEquals(Optional.empty(), run.violation().map(Violation::getMessage), "seed " + seed);
      resumptions.addAll(run.resumptions);
      overtakenLeaders += run.overtakenLeaders;
      runs++;
    }
    Summary.print(
        "%d seeds of bare machines, %s, %d leaders woke up to a successor"
            .formatted(runs, resumptions, overtakenLeaders));
    assertEquals(List.of(), resumptions.rarerThan(runs / 20), resumptions::toString);
    assertTrue(overtakenLeaders >= runs / 20, "too few leaders woke up to a successor");
  }
}
