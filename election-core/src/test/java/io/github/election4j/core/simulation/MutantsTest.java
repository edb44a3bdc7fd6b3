/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.simulation.Mutant.Edit;
import io.github.election4j.core.simulation.Mutant.Ground;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A simulation that finds nothing may be blind: faults are put into the machine and the driver, and
 * each must be found. {@code -Dgolden.update} writes the table of them again.
 */
@DisplayName("A planted fault")
@Tag("proof")
class MutantsTest {

  private static final boolean UPDATE = Boolean.getBoolean("golden.update");

  /** Writing the table anew may take long for faults that show in one run of thousands. */
  private static final int MAX_SEEDS =
      Integer.getInteger("simulation.search", UPDATE ? 20_000 : 1_500);

  private static final int FEWEST_FAULTS = 140;

  @Test
  @Tag("thorough")
  @Tag("planted")
  @DisplayName("is found by the simulation, each of them")
  void isFound(@TempDir Path directory) throws Exception {
    List<Mutant> mutants = new ArrayList<>(Mutant.all());
    mutants.removeIf(mutant -> mutant.ground() == Ground.EXPLORATION);
    List<String> survivors = new ArrayList<>();
    MutantTable table = new MutantTable();
    for (Mutant mutant : mutants) {
      Path folder = directory.resolve("mutant" + mutants.indexOf(mutant));
      if (!mutant.isSelected()) {
        table.keep(mutant);
      } else if (!find(mutant, new MutantLoader(folder, mutant), table)) {
        survivors.add(mutant.fault());
      }
    }
    if (UPDATE) {
      table.write();
    }
    assertEquals(
        List.of(), survivors, "these faults were not found in %d seeds".formatted(MAX_SEEDS));
    assertTrue(mutants.size() >= FEWEST_FAULTS, "only %d faults".formatted(mutants.size()));
  }

  /** By the seed that found it before, if it still does, since a hunt may take a minute. */
  private static boolean find(Mutant mutant, MutantLoader loader, MutantTable table)
      throws ReflectiveOperationException {
    MutantSearch search = loader.newInstance(SeededRuns.class, MutantSearch.class);
    OptionalLong known = table.knownSeed(mutant);
    if (known.isPresent() && isFoundBy(known.getAsLong(), mutant, search, table)) {
      return true;
    }
    System.out.println(
        "hunted again, which takes long; -Dgolden.update renews the seed: " + mutant.fault());
    return LongStream.rangeClosed(1, MAX_SEEDS)
        .anyMatch(seed -> isFoundBy(seed, mutant, search, table));
  }

  private static boolean isFoundBy(
      long seed, Mutant mutant, MutantSearch search, MutantTable table) {
    MutantSearch.Result result = search.run(mutant.ground(), seed);
    result.broken().ifPresent(broken -> table.add(mutant, seed, result.events(), broken));
    return result.broken().isPresent();
  }

  @Test
  @DisplayName("is a change of what the source says now")
  void isUpToDate() throws Exception {
    for (Mutant mutant : Mutant.all()) {
      assertFalse(MutantLoader.changedSources(mutant).isEmpty(), mutant::fault);
    }
  }

  @Test
  @DisplayName("is matched whatever the white space, and refused if what it changes is not there")
  void isMatchedInAnyFormat() {
    Edit edit = new Edit("X", "if (a) { b", "if ($) { c");

    assertEquals("x if ($) { c;", edit.apply("x if (a)\n   {\tb;"));
    assertThrows(IllegalStateException.class, () -> edit.apply("if (b) { b"));
    assertEquals("x ;", new Edit("X", "fail(\"...\")", "").apply("x fail(\"in any words\");"));
  }
}
