/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.testkit.Nanos;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.checks.LongSearch;
import io.github.election4j.simulation.checks.Summary;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code -Dcommands.runs} and {@code -Dsimulation.first} choose other seeds, and {@code
 * -Dcommands.seconds} runs fresh seeds for that long.
 */
@DisplayName("The commands of Election in a simulated cluster")
class CommandsSimulationTest {

  private static final long RUNS = Long.getLong("commands.runs", 10);

  @Test
  @LongSearch
  @DisplayName(
      "Under random faults each call ends with a true result or exception, and afterwards the"
          + " supplier's last list is in force without a removal of its members")
  void areTrue() {
    long seconds = Long.getLong("commands.seconds", 0);
    long first =
        seconds > 0 ? System.currentTimeMillis() * 1_000 : Long.getLong("simulation.first", 1);
    long end = System.nanoTime() + seconds * Nanos.SECOND;
    Set<String> ends = new TreeSet<>();
    long seed = first;
    for (; seconds > 0 ? System.nanoTime() - end < 0 : seed < first + RUNS; seed++) {
      CommandsRun run = new CommandsRun(seed);
      assertEquals(Optional.empty(), run.violation().map(Violation::getMessage), "seed " + seed);
      ends.addAll(run.ends());
    }
    Summary.print("%d seeds of commands, which ended with %s".formatted(seed - first, ends));
    assertTrue(
        ends.containsAll(List.of("Resign result", "Update result", "Update InterruptedException")),
        ends::toString);
  }

  /** The default seeds miss these cases. */
  @ParameterizedTest(name = "{1}")
  @CsvSource({
    "12, the supplier of several groups withdraws a list",
    "78, the supplier of one group withdraws a list",
    "44, a poll falls into a change of priorities that the leader or its successor completes",
    "28, a successor inherits the replacement of a healthy voter",
    "1799491240816025, a resignation joins a transfer while the disk of the leader hangs"
  })
  @DisplayName(
      "Each call ends with a true result, and syncMembers follows its supplier and keeps an"
          + " operator's change")
  void pinnedSeed(long seed, String subject) {
    assertEquals(
        Optional.empty(), new CommandsRun(seed).violation().map(Violation::getMessage), subject);
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 4})
  @DisplayName("A run with blocking calls is the same when it is run again with the same seed")
  void isRepeatable(long seed) {
    CommandsRun first = new CommandsRun(seed);
    CommandsRun second = new CommandsRun(seed);

    first.run();
    second.run();

    assertEquals(first.digest(), second.digest());
  }
}
