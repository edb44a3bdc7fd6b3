/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Starts, signals and awaits child processes. */
public final class Programs {

  private Programs() {}

  /** Appends both output streams to the log. */
  public static Process start(ProcessBuilder program, Path log) {
    try {
      return program
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
          .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static int exitStatus(Process process) {
    Await.until("process " + process.pid() + " has exited", () -> !process.isAlive());
    return process.exitValue();
  }

  /**
   * Sends a signal. For {@code STOP}, also waits until the process has stopped, because its threads
   * can still run after {@code kill} has exited, and commit a transaction that should stay open.
   */
  public static void signal(Process process, String signal) throws IOException {
    List<String> kill = List.of("sh", "-c", "kill -" + signal + " " + process.pid());
    assertEquals(0, exitStatus(new ProcessBuilder(kill).start()), kill::toString);
    if (signal.equals("STOP")) {
      // Linux tells all other threads to stop before the first thread gets the state T.
      Path status = Path.of("/proc/" + process.pid() + "/status");
      Await.until(
          "process " + process.pid() + " has stopped", () -> read(status).contains("State:\tT"));
    }
  }

  public static String read(Path log) {
    try {
      return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
