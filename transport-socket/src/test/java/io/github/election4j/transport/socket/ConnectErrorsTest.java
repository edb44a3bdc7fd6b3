/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.transport.socket.io.ConnectErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The error message for a refused connection")
class ConnectErrorsTest {

  /** The exit status of who has learnt it, and not that of one which failed before. */
  private static final int LEARNT = 42;

  /** Asks on the only thread that carries virtual ones. */
  static final class OneCarrier {

    private OneCarrier() {}

    public static void main(String[] words) throws InterruptedException {
      Thread.ofVirtual()
          .start(() ->
              System.exit(
                  ConnectErrors.classify(new IOException("x")).getMessage().equals("x")
                      ? LEARNT
                      : 1))
          .join();
    }
  }

  @Test
  @DisplayName(
      "Determining the JDK's message for a refused connection does not hang if virtual threads"
          + " have only one carrier thread")
  void initializesOnASingleCarrierThread() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djdk.virtualThreadScheduler.parallelism=1",
                "-Djdk.virtualThreadScheduler.maxPoolSize=1",
                "-cp",
                PeerProcess.classPath(),
                OneCarrier.class.getName())
            .inheritIO()
            .start();
    try {
      assertTrue(process.waitFor(60, TimeUnit.SECONDS), "it waits for ever");
      assertEquals(LEARNT, process.exitValue());
    } finally {
      process.destroyForcibly();
    }
  }
}
