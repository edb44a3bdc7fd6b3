/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import io.github.election4j.Schedule;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/**
 * An application with several parts and without a framework. The parts are closed in reverse order,
 * so the leader's file stays open until this member has stopped leading.
 */
final class Application {

  private Application() {}

  public static void main(String... words) throws IOException {
    Thread main = Thread.currentThread();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> end(main)));
    try (PrintWriter reports = new PrintWriter("reports", StandardCharsets.UTF_8);
        Election election =
            Members.member(words)
                .stateDirectory(Path.of("state"))
                .handOverOnShutdown(false)
                .start();
        Health health = new Health(election, 0)) {
      election.schedule(
          "report",
          Schedule.every(Duration.ofSeconds(1)),
          run -> reports.println("report of term " + run.term()));
      System.out.println("health: http://localhost:" + health.port() + "/alive");
      // This throws if the member fails, so the parts are closed and the process exits.
      election.awaitStop();
    } catch (InterruptedException ended) {
      System.out.println("closed");
    }
  }

  /**
   * Waits for main, because on SIGTERM the JVM ends as soon as its shutdown hooks have returned.
   */
  private static void end(Thread main) {
    main.interrupt();
    try {
      main.join();
    } catch (InterruptedException impatient) {
      Thread.currentThread().interrupt();
    }
  }
}
