/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.Schedule;
import io.github.election4j.testkit.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A run with atLeastOnceWithin, whose pool the application's shutdown hook closes")
@Tag("thorough")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
class JobAtShutdownTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName(
      "The run throws, and the next process repeats it, with or without handOverOnShutdown")
  void repeated(boolean handsOver) throws Exception {
    assertEquals(List.of("> began", "> INTERRUPTED"), terminate("-DhandsOver=" + handsOver));
    assertEquals(List.of("> began", "> SUCCEEDED"), terminate("-Dordered=true"));
  }

  @Test
  @DisplayName(
      "The run finishes if the hook closes the election first, even beside the library's hook")
  void finishes() throws Exception {
    assertEquals(
        List.of("> began", "> SUCCEEDED"), terminate("-Dordered=true", "-DhandsOver=true"));
  }

  /** Sends SIGTERM during the run, and returns the steps that the process has printed. */
  private List<String> terminate(String... options) throws IOException {
    Process process =
        OtherJvm.start(Exporter.class, List.of(options), folder.resolve("state").toString());
    List<String> steps = new ArrayList<>();
    try (BufferedReader output = process.inputReader()) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.startsWith("> ")) {
          steps.add(line);
          process.toHandle().destroy();
        }
      }
      return steps;
    } finally {
      process.destroyForcibly().onExit().join();
    }
  }

  static final class Exporter {
    private static final Duration CENTURY = Duration.ofDays(36_500);
    private static final boolean IS_ORDERED = Boolean.getBoolean("ordered");
    private static volatile boolean isPoolClosed;

    private Exporter() {}

    public static void main(String[] arguments) throws InterruptedException {
      Election election =
          Clusters.configure(Election.builder("a").member("a", "a"), Clusters.QUICK)
              .minimumFounders(1)
              .transport(new DirectBytes())
              .stateDirectory(Path.of(arguments[0]))
              .taskGrace(Duration.ofSeconds(30))
              .closeTimeout(Await.TIMEOUT)
              .handOverOnShutdown(Boolean.getBoolean("handsOver"))
              .start();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> shutDown(election)));
      AtomicBoolean hasBegun = new AtomicBoolean();
      election.schedule(
          "export",
          Schedule.every(CENTURY).atLeastOnceWithin(CENTURY),
          run -> {
            // A process that shuts down slowly may itself start the repetition.
            if (!hasBegun.getAndSet(true)) {
              System.out.println("> began");
            }
            Await.until("the shutdown", () -> isPoolClosed || (IS_ORDERED && !election.isLeader()));
            if (isPoolClosed) {
              throw new IOException("the pool is closed");
            }
          });
      election.awaitStop();
    }

    private static void shutDown(Election election) {
      if (!IS_ORDERED) {
        isPoolClosed = true;
        Await.until("the run ends", () -> election.jobs().getFirst().lastOutcome().isPresent());
      }
      election.close();
      isPoolClosed = true;
      System.out.println("> " + election.jobs().getFirst().lastOutcome().orElseThrow());
    }
  }
}
