/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@DisplayName("The determinism of the byte-level simulation")
@Isolated("LoggedBugs watches the logs of the whole JVM")
class DeterminismTest {

  private static final long TIMEOUT_MINUTES = 5;

  @Test
  @Tag("thorough")
  @DisplayName(
      "Each of 60 seeds of the byte-level simulation produces the same trace in another JVM")
  void manySeeds(@TempDir Path directory) throws Exception {
    compare(60, directory);
  }

  /**
   * Each JVM has its own identity hashes and its own order of {@code Set.of} and {@code Map.of}.
   */
  private static void compare(int seeds, Path directory) throws Exception {
    Path output = directory.resolve("digests");
    Process other =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                SeedRunner.class.getName(),
                "replay",
                "1",
                Integer.toString(seeds))
            .redirectOutput(output.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      List<String> expected = new ArrayList<>();
      SeedRunner runner = new SeedRunner();
      assertEquals(
          Optional.empty(), runner.replay(1, seeds, outcome -> expected.add(outcome.digestLine())));
      expected.add(runner.summary());

      assertTrue(other.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES), "the other JVM has not ended");
      assertEquals(expected, Files.readAllLines(output));
    } finally {
      other.destroyForcibly();
    }
  }
}
