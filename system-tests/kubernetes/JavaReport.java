/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import io.github.election4j.Schedule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;

/** The plain Java service of the manual. Its job writes the marks that {@code report} does. */
final class JavaReport {

  private static final Path ACTIVITY = Path.of("/opt/activity");

  private JavaReport() {}

  public static void main(String[] arguments) throws Exception {
    Election election = Election.builderFrom(System.getenv(), "election").start();
    try (Health probes = new Health(election, 8080)) {
      scheduleJobs(election);
      election.awaitStop();
    }
  }

  private static void scheduleJobs(Election election) {
    String pod = System.getenv("HOSTNAME");
    election.schedule(
        "report",
        Schedule.fixedDelay(Duration.ofMillis(10)),
        run -> {
          Instant now = Instant.now();
          String mark =
              "%d.%09d %d %s\n".formatted(now.getEpochSecond(), now.getNano(), run.term(), pod);
          Files.writeString(ACTIVITY, mark, StandardOpenOption.APPEND);
        });
  }
}
