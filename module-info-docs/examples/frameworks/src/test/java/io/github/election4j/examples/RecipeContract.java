/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What each recipe does in a process that its framework starts, and that SIGTERM ends. */
@Timeout(300)
abstract class RecipeContract {

  /** Longer than a framework needs to reach its beans, with Netty's quiet period of 2 s. */
  private static final int SHUTDOWN_SECONDS = 4;

  /** The lines of the process. An empty element follows the last. */
  private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();

  private final StringBuilder log = new StringBuilder();
  private final Map<String, String> variables = new HashMap<>();
  @TempDir private Path folder;
  private Process process;
  private String address;
  private String peerAddress;
  private String member;
  private int httpPort;

  /** The arguments of {@code java} that start the application with a file and an HTTP server. */
  abstract List<String> arguments(Path properties, int httpPort);

  abstract String livenessPath();

  abstract String readinessPath();

  /** A part of the first log line if the list wins, or else of the refusal. */
  abstract String outcomeOfTextBelowAList();

  @BeforeEach
  void findPorts() {
    address = FreePorts.nextAddress();
    peerAddress = FreePorts.nextAddress();
    member = "a=" + address;
    httpPort = FreePorts.next();
    variables.put("ELECTION_ID", "a");
    variables.put("ELECTION_STATE", folder.resolve("state").toString());
    variables.put("ELECTION_MEMBERS", member);
    variables.put("ELECTION_TASK_GRACE", "60s");
    // Kubernetes sets these for a service with the name "election".
    variables.put("ELECTION_SERVICE_HOST", "127.0.0.1");
    variables.put("ELECTION_SERVICE_PORT_PEERS", "7400");
    variables.put("ELECTION_PORT_7400_TCP", "tcp://127.0.0.1:7400");
    variables.put("ELECTION_PORT", "tcp://127.0.0.1:7400");
    variables.put("ELECTION_PORT_7400_TCP_PROTO", "tcp");
  }

  @AfterEach
  void kill() throws InterruptedException {
    if (process != null) {
      // Process.destroyForcibly would close the stream that another thread still reads.
      process.toHandle().destroyForcibly();
      process.waitFor();
    }
  }

  @Test
  @DisplayName(
      "The manual's framework example with an HTTP server passes its health probes, and finishes a"
          + " running job after SIGTERM")
  void withAServer() throws Exception {
    // With these values the member would not lead, and its job would be interrupted.
    start("election.members=%s,b=127.0.0.1:%d\nelection.task-grace=1s".formatted(member, httpPort));
    await("started: eligible=true");
    assertProbe(200, livenessPath(), "election");
    await(Console.JOB_BEGINS);
    assertProbe(200, readinessPath(), "electionVote");
    assertFinishesAfterSigterm();
    await(Console.BEAN_DESTROYED);
    assertTrue(log.indexOf(Console.JOB_ENDS) < log.indexOf(Console.BEAN_DESTROYED), log::toString);
    assertStartedInOrder(log.toString());
  }

  @Test
  @DisplayName(
      "When started as a replica, the manual's framework example runs its job as leader, and"
          + " finishes the job after SIGTERM")
  void replicaWithoutTaskGrace() throws Exception {
    String replicas = address + "," + peerAddress;
    variables.clear();
    start("election.replicas=%s\nelection.minimum-founders=2".formatted(replicas));
    await("started: eligible=true");
    assertFalse(log.toString().contains(Console.JOB_BEGINS), log::toString);
    assertProbe(200, livenessPath(), "election");

    Map<String, String> settings = Map.of("replicas", replicas, "minimum-founders", "2");
    try (Election peer = Election.builderFrom(settings, "").eligible(false).start()) {
      await(Console.JOB_BEGINS);
      assertFalse(peer.isLeader());
      assertProbe(200, readinessPath(), "electionVote");
      assertFinishesAfterSigterm();
    }
  }

  @Test
  @DisplayName(
      "In the manual's framework example, a job that is interrupted by a hand-over does not leave"
          + " a row in the database")
  void interruptedJob() throws Exception {
    variables.put("ELECTION_TASK_GRACE", "200ms");
    assertRollsBackAfter(Console.HAND_OVER);
  }

  @Test
  @DisplayName(
      "In the manual's framework example, a job that throws an Error does not leave a row in the"
          + " database")
  void jobThrowsError() throws Exception {
    assertRollsBackAfter(Console.THROW_ERROR);
  }

  private void assertRollsBackAfter(int command) throws Exception {
    start("");
    await(Console.JOB_BEGINS);
    send(command);
    await(Console.ROWS);
    assertTrue(log.toString().contains(Console.ROWS + 0), log::toString);
  }

  private void assertProbe(int status, String path, String check) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + httpPort + path);
    try (HttpClient http = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
      HttpResponse<String> response =
          http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
      assertEquals(status, response.statusCode(), response.body());
      assertTrue(response.body().contains('"' + check + '"'), response.body());
    }
  }

  /** Checks what only one framework prints about its start. */
  void assertStartedInOrder(String output) {}

  @Test
  @DisplayName(
      "In the manual's framework example, an environment variable overrides the file's member"
          + " list, and eligible=false is honoured")
  void ineligible() throws Exception {
    start(
        "election.members[0]=%s\nelection.members[1]=b=127.0.0.1:%d\nelection.eligible=false"
            .formatted(member, httpPort));
    await("started: eligible=false");
    await(member);
    assertProbe(503, readinessPath(), "electionVote");
    assertFalse(log.toString().contains("b=127.0.0.1"), log::toString);
  }

  @Test
  @DisplayName(
      "The manual's framework example never starts alone if the file lists one member but"
          + " environment variables list two")
  void textBelowAList() throws Exception {
    variables.remove("ELECTION_MEMBERS");
    variables.put("ELECTION_MEMBERS_0_", member);
    variables.put("ELECTION_MEMBERS_1_", "b=127.0.0.1:" + httpPort);
    start("election.members=" + member);
    await(outcomeOfTextBelowAList());
  }

  @Test
  @DisplayName(
      "The manual's framework example fails to start if one file sets the members both as a string"
          + " and as a different indexed list")
  void textBesideAList() throws Exception {
    variables.remove("ELECTION_MEMBERS");
    start(
        "election.members[0]=%s\nelection.members[1]=b=127.0.0.1:%d\nelection.members=%1$s"
            .formatted(member, httpPort));
    assertRefused("given with the list");
  }

  @Test
  @DisplayName(
      "The manual's framework example fails to start if a property or variable is misspelt, or an"
          + " indexed list has a gap")
  void refusals() throws Exception {
    variables.remove("ELECTION_MEMBERS");
    variables.put("ELECTION_LEESE", "1s");
    start("election.members[1]=%s\nelection.task-grase=20s".formatted(member));
    assertRefused("task-grase", "leese", "members is ");
  }

  final void assertRefused(String... names) throws InterruptedException {
    for (String name : names) {
      await(name);
    }
    assertNotEquals(0, process.waitFor());
  }

  final void assertFinishesAfterSigterm() throws Exception {
    await(Console.JOB_BEGINS);
    // Process.destroy would also close standard input, which halts the JVM.
    process.toHandle().destroy();
    assertFalse(
        process.waitFor(SHUTDOWN_SECONDS, TimeUnit.SECONDS), "it has not waited for the job");
    send(Console.FINISH);
    await(Console.JOB_ENDS);
    await(Console.ROWS + 1);
    process.waitFor();
  }

  private void send(int command) throws IOException {
    process.getOutputStream().write(command);
    process.getOutputStream().flush();
  }

  final void start(String properties) throws IOException {
    // Quarkus finds the file by this name in the working directory.
    Path file = Files.createDirectory(folder.resolve("config")).resolve("application.properties");
    Files.writeString(file, properties);
    launch(arguments(file, httpPort));
  }

  final void launch(List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // These two shorten the startup on few cores.
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(variables);
    process = builder.directory(folder.toFile()).start();
    Thread.ofPlatform().daemon().start(this::readOutput);
  }

  private void readOutput() {
    try {
      process.inputReader(StandardCharsets.UTF_8).lines().map(Optional::of).forEach(lines::add);
    } finally {
      lines.add(Optional.empty());
    }
  }

  /** Returns when the process has printed the text, now or earlier. */
  final void await(String text) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(90);
    while (log.indexOf(text) < 0) {
      Optional<String> line = lines.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      assertTrue(line != null && line.isPresent(), () -> "no '%s' in:\n%s".formatted(text, log));
      log.append(line.get()).append('\n');
    }
  }
}
