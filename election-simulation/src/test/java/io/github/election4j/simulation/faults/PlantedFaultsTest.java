/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.simulation.faults.Mutant.Edit;
import io.github.election4j.simulation.faults.Mutant.Ground;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A simulation that finds nothing may be blind: faults are put into the machine and the driver, and
 * each must be found. {@code -Dgolden.update} writes the table of them again.
 */
@DisplayName("Injected bugs in the simulations")
class PlantedFaultsTest {

  private static final int FEWEST_FAULTS = 140;

  private static FaultHunt hunt;

  @BeforeAll
  static void readTable() throws IOException {
    hunt = new FaultHunt();
  }

  @AfterAll
  static void writeTable() throws IOException {
    hunt.recordSeeds();
  }

  static Stream<Named<Mutant>> selected() throws IOException {
    return FaultHunt.selected(ground -> ground != Ground.BYTES);
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("selected")
  @Tag("thorough")
  @Tag("planted")
  @Timeout(value = 3, unit = TimeUnit.HOURS)
  @DisplayName("The simulation finds each bug that is injected into the production code")
  void isFound(Mutant mutant, @TempDir Path directory) throws Exception {
    assertTrue(
        hunt.finds(mutant, directory),
        "'%s' was not found in %d seeds; if it is that rare, give it a script in ScenarioFaultsTest"
            .formatted(mutant.fault(), FaultHunt.maxSeed(mutant)));
  }

  @Test
  @DisplayName(
      "The seed recorded for each injected bug lies within the range of seeds that a new search"
          + " for the bug would try")
  void hasSeedWithinLimit() throws IOException {
    long faults =
        FaultHunt.seeded().stream().filter(mutant -> mutant.ground() != Ground.BYTES).count();
    assertEquals(
        List.of(),
        hunt.withSeedBeyondLimit(),
        "a new search would miss these faults; make the runs reach them more often, or give each a"
            + " script in ScenarioFaultsTest");
    assertTrue(faults >= FEWEST_FAULTS, "only %d faults".formatted(faults));
  }

  @Test
  @DisplayName("The patch that injects each bug still applies to the current source code")
  void isUpToDate() throws Exception {
    for (List<Mutant> table : List.of(Mutant.all(), Mutant.harmless())) {
      for (Mutant mutant : table) {
        assertFalse(MutantLoader.changedSources(mutant).isEmpty(), mutant::fault);
      }
    }
  }

  @Test
  @DisplayName(
      "A patch that injects a bug ignores white space differences, and fails if the code to be"
          + " replaced is missing")
  void isMatchedInAnyFormat() {
    Edit edit = new Edit("X", "if (a) { b", "if ($) { c");

    assertEquals("x if ($) { c;", edit.apply("x if (a)\n   {\tb;"));
    assertThrows(IllegalStateException.class, () -> edit.apply("if (b) { b"));
    assertEquals("x ;", new Edit("X", "fail(\"...\")", "").apply("x fail(\"in any words\");"));
  }
}
