/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes.stretching;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.simulation.bytes.LoggedBugs;
import io.github.election4j.simulation.checks.LongSearch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Scores the stretching of the times on recorded delays. {@code -Dgolden.update=true} searches each
 * floor from the shortest lease on, and writes the table anew; keep a change of the policy only if
 * it improves that table.
 */
@DisplayName("Adaptive timeouts, evaluated on recorded delays")
@Tag("thorough")
@Isolated("LoggedBugs watches the logs of the whole JVM")
@LongSearch
class StretchScoreTest {

  private static final Path FOLDER =
      Path.of("src/test/resources/io/github/election4j/simulation/bytes/stretching");
  private static final Path GOLDEN = FOLDER.resolve("score.md");
  private static final boolean UPDATE = Boolean.getBoolean("golden.update");
  private static final int FLOOR_COLUMN = 9;
  private static final long SEED = 1;
  private static final long DEFAULT_LEASE_MILLIS =
      Election.builder().settings().lease().promise().toMillis();

  private static final String HEAD =
      """
      # The score of stretching

      Written by `StretchScoreTest`, whose package comment explains it. Times are in milliseconds.

      | Trace | default: lost | in the second half | crash | freeze | `LOCAL`, stretching: lost | crash | freeze | floor: lease | lost | crash | freeze |
      |---|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|
      """;

  @Test
  @DisplayName(
      "When recorded delays are replayed, adaptive timeouts produce the leadership losses and"
          + " failover times in the golden file")
  void matchesTheGoldenFile() throws IOException {
    List<DelayTrace> traces = new ArrayList<>();
    try (Stream<Path> files = Files.list(FOLDER.resolve("traces"))) {
      files.map(DelayTrace::read).forEach(traces::add);
    }
    List<String> recorded = UPDATE ? List.of() : Files.readAllLines(GOLDEN);
    String table;
    try (LoggedBugs bugs = LoggedBugs.watch()) {
      table =
          HEAD
              + traces.parallelStream()
                  .map(trace -> row(trace, floorIn(recorded, trace)))
                  .sorted()
                  .collect(Collectors.joining());
      bugs.requireNone();
    }
    if (UPDATE) {
      Files.writeString(GOLDEN, table);
    }
    assertEquals(Files.readAllLines(GOLDEN), table.lines().toList());
  }

  private static long floorIn(List<String> table, DelayTrace trace) {
    return table.stream()
        .filter(row -> row.startsWith("| " + trace.name() + " |"))
        .mapToLong(row -> Long.parseLong(row.split("\\|")[FLOOR_COLUMN].strip()))
        .findFirst()
        .orElse(StretchScore.SHORTEST_LEASE_MILLIS);
  }

  private static String row(DelayTrace trace, long expectedFloorMillis) {
    StretchScore ours = StretchScore.ofDefaults(trace, SEED);
    StretchScore fast = StretchScore.ofStretchedLocal(trace, SEED);
    StretchScore.Floor floor = StretchScore.floor(trace, expectedFloorMillis, SEED);
    long leastMillis = floor.score().crashMillis();
    assertTrue(
        ours.lost() <= 1 && ours.crashMillis() <= 2 * Math.max(leastMillis, DEFAULT_LEASE_MILLIS),
        () -> "%s, default: %s, %s".formatted(trace.name(), ours, floor));
    assertTrue(
        fast.crashMillis() <= 3 * leastMillis,
        () -> "%s, LOCAL: %s, %s".formatted(trace.name(), fast, floor));
    return Stream.of(
            trace.name(),
            ours.lost(),
            ours.lostLate(),
            ours.crashMillis(),
            ours.freezeMillis(),
            fast.lost(),
            fast.crashMillis(),
            fast.freezeMillis(),
            floor.leaseMillis(),
            floor.score().lost(),
            floor.score().crashMillis(),
            floor.score().freezeMillis())
        .map(Object::toString)
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }
}
