/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

/**
 * Scores the stretching of the times on recorded delays. {@code -Dgolden.update=true} searches each
 * floor from the shortest lease on, and writes the table anew; keep a change of the policy only if
 * it improves that table.
 */
@DisplayName("The score of stretching")
@Tag("thorough")
class StretchScoreTest {

  private static final Path FOLDER = Path.of("src/test/resources/io/github/election4j/simulation");
  private static final Path GOLDEN = FOLDER.resolve("score.md");
  private static final boolean UPDATE = Boolean.getBoolean("golden.update");
  private static final int FLOOR_COLUMN = 6;
  private static final long SEED = 1;

  private static final String HEAD =
      """
      # The score of stretching

      Written by `StretchScoreTest`; verification.md explains it. Times are in milliseconds.

      | Trace | lost | in the second half | crash | freeze | floor: lease | lost | crash | freeze | lost with 150 ms, fixed |
      |---|---:|---:|---:|---:|---:|---:|---:|---:|---:|
      """;

  @Test
  @DisplayName("is that of the golden file, and a crash costs at most twice the floor")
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
    StretchScore ours = StretchScore.ofStretching(trace, SEED);
    StretchScore.Floor floor = StretchScore.floor(trace, expectedFloorMillis, SEED);
    assertTrue(
        ours.crashMillis() <= 2 * floor.score().crashMillis(),
        () -> "%s: %s, %s".formatted(trace.name(), ours, floor));
    return Stream.of(
            trace.name(),
            ours.lost(),
            ours.lostLate(),
            ours.crashMillis(),
            ours.freezeMillis(),
            floor.leaseMillis(),
            floor.score().lost(),
            floor.score().crashMillis(),
            floor.score().freezeMillis(),
            StretchScore.lostWithFixed(trace, StretchScore.SHORTEST_LEASE_MILLIS, SEED))
        .map(Object::toString)
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }
}
