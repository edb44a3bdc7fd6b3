/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import io.github.election4j.Schedule;
import java.io.IOException;
import java.io.UncheckedIOException;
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
    election.schedule(
        "report", Schedule.fixedDelay(Duration.ofMillis(10)), run -> mark(run.term()));
  }

  static void mark(long term) {
    Instant now = Instant.now();
    String pod = System.getenv("HOSTNAME");
    append(ACTIVITY, "%d.%09d %d %s".formatted(now.getEpochSecond(), now.getNano(), term, pod));
  }

  static void append(Path file, String line) {
    try {
      Files.writeString(file, line + "\n", StandardOpenOption.APPEND);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
