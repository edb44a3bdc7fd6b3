/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.LocalTime;

/** What both programs of the comparison do, apart from their election. */
final class Job {

  static final String POD = System.getenv("HOSTNAME");
  static final long PERIOD_MILLIS = 10;

  private Job() {}

  /** Logs the line by which the check knows that the election starts. */
  static void starting() {
    System.out.printf("%tT.%<tL Starting at %s.%n", LocalTime.now(), POD);
  }

  /** Appends a mark, as the program {@code report} does. */
  static void mark(long term) {
    Instant now = Instant.now();
    String mark = "%d.%09d %d %s\n".formatted(now.getEpochSecond(), now.getNano(), term, POD);
    write(Path.of("/opt/activity"), mark);
  }

  /** Lets the readiness probe pass. The file has this process's start time in its name. */
  static void knowsLeader() {
    try {
      // The pod's /tmp outlasts a container, whose file must not count for the next.
      String startTime = Files.readString(Path.of("/proc/self/stat")).split(" ")[21];
      write(Path.of("/tmp/ready-" + startTime), "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void write(Path file, String text) {
    try {
      Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
