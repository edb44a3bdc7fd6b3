/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The judge's handle of one process that runs {@link MemberMain}. */
final class MemberJvm {

  private static final List<String> JVM_OPTIONS =
      List.of(
          "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Xmn8m", "-Xmx128m");

  /** Continues the process at the end of the shell's input, so also if the judge is killed. */
  private static final String PAUSE_SCRIPT =
      "trap '' INT TERM HUP; kill -STOP $0; read line; kill -CONT $0";

  private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(6);

  private final Incarnation incarnation;
  private final History history;
  private final Debugger debugger;
  private final Thread reader;
  private Process process;
  private Optional<Process> pauser = Optional.empty();
  private volatile boolean ready;
  private volatile boolean exitExpected;
  private volatile Duration timeout = Duration.ZERO;
  private volatile Duration lease = Duration.ZERO;

  /** Starts a JVM with {@code arguments}, and appends its standard error to {@code log}. */
  MemberJvm(String id, List<String> arguments, Path log, History history) throws IOException {
    this.incarnation = new Incarnation(id, System.nanoTime());
    this.history = history;
    try {
      debugger = Debugger.launch(agentOption -> process = launch(agentOption, arguments, log));
    } catch (IOException | RuntimeException failed) {
      if (process != null) {
        process.destroyForcibly();
      }
      throw failed;
    }
    reader = Thread.ofPlatform().daemon().name("reports-" + id).start(this::readReports);
  }

  private static Process launch(String agentOption, List<String> arguments, Path log)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add(agentOption);
    command.addAll(JVM_OPTIONS);
    command.addAll(arguments);
    return new ProcessBuilder(command)
        .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
        .start();
  }

  private void readReports() {
    String reason = "its process ended";
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        Report.parse(line).ifPresent(this::onReport);
      }
    } catch (IOException | RuntimeException failed) {
      reason = "its reports could not be read: " + failed;
      exitExpected = false;
    }
    if (!exitExpected) {
      history.add(
          new Violation(Violation.Kind.MEMBER_FAILED, incarnation.member() + ": " + reason));
    }
  }

  private void onReport(Report report) {
    ready |= report instanceof Report.Ready;
    if (report instanceof Report.Timeout reported) {
      timeout = Duration.ofNanos(reported.nanos());
    } else if (report instanceof Report.Active sample) {
      lease = Duration.ofNanos(sample.remainingNanos());
    }
    history.add(incarnation, report);
  }

  /** The last {@link Report.Timeout}; zero before the first. */
  Duration timeout() {
    return timeout;
  }

  /** What was left of the lease that was sampled last; zero before the first. */
  Duration lease() {
    return lease;
  }

  /** Returns when the elections have started, or the process has ended. */
  void awaitReady() throws IOException {
    if (!Time.await(START_TIMEOUT, () -> ready || !reader.isAlive())) {
      throw new IOException(incarnation.member() + " did not start within " + START_TIMEOUT);
    }
  }

  /** Whether a debugger command would be answered. */
  boolean isResponsive() {
    return ready && pauser.isEmpty();
  }

  Debugger debugger() {
    return debugger;
  }

  void send(String command) {
    try {
      process.getOutputStream().write((command + "\n").getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
    } catch (IOException ended) {
      // readReports reports the end of the process.
    }
  }

  void pause() throws IOException {
    if (pauser.isEmpty()) {
      pauser =
          Optional.of(
              new ProcessBuilder("sh", "-c", PAUSE_SCRIPT, Long.toString(process.pid())).start());
    }
  }

  void resume() throws IOException {
    if (pauser.isPresent()) {
      pauser.get().getOutputStream().close();
      pauser.get().onExit().join();
      pauser = Optional.empty();
    }
  }

  /** Closes the elections gracefully, and kills the process if that takes too long. */
  void close() throws IOException {
    exitExpected = true;
    send("close");
    Time.await(CLOSE_TIMEOUT, () -> !process.isAlive());
    kill();
  }

  /** Sends SIGKILL, and returns when all reports of the process are in the history. */
  void kill() throws IOException {
    exitExpected = true;
    // Process.destroyForcibly would close the output and lose the reports that are still in it.
    process.toHandle().destroyForcibly();
    resume();
    process.onExit().join();
    try {
      reader.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
