/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Three replicas of a service whose transport is a route of its own web server")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MvcTransportTest {

  private final List<Integer> ports = List.of(FreePorts.next(), FreePorts.next(), FreePorts.next());
  private final Map<Integer, Process> running = new HashMap<>();

  /**
   * The test's class path has Tomcat and Jetty, so a process omits the jars that match this
   * pattern.
   */
  private String omittedJars = ".*jetty.*";

  @TempDir private Path folder;

  @AfterEach
  void killAll() throws InterruptedException {
    for (Process process : running.values()) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  @DisplayName(
      "The replicas have a leader after a first start, a crash, a rolling restart and a scale-down"
          + " to one, a job waits for the crashed replica only up to the limit of silence, and a"
          + " run finishes although all replicas stop")
  void lifeOfDeployment() throws Exception {
    Files.createFile(folder.resolve("hang"));
    startMissing();
    assertEquals(403, statusOfPost(ports.getFirst(), MvcTransport.ROUTE));
    assertEquals(401, statusOfPost(ports.getFirst(), "/elections/2026"));

    killLeaderDuringReport();
    startMissing();

    for (int port : ports) {
      stop(List.of(port));
      startMissing();
    }

    while (running.size() > 1) {
      stop(List.of(awaitLeader()));
    }
    awaitStates(List.of("leads 1"));

    startMissing();
    Files.createFile(folder.resolve("hold"));
    Await.until("a run has begun", () -> log().contains("> began"), this::log);
    stop(ports);
    assertTrue(log().contains("> ended, valid true"), this::log);
    assertFalse(log().contains("no request has arrived"), this::log);
    assertTrue(log().contains("'report' starts although"), this::log);
  }

  @Test
  @DisplayName(
      "A leader with one processor answers requests while its job computes, and survives a"
          + " scale-down")
  void computingJob() throws Exception {
    startMissing();
    int leader = awaitLeader();
    Files.createFile(folder.resolve("compute"));
    Await.until("a run has begun", () -> log().contains("> computes"), this::log);

    assertEquals(403, statusOfPost(leader, MvcTransport.ROUTE));
    for (int port : ports) {
      if (port != leader) {
        stop(List.of(port));
      }
    }
    awaitStates(List.of("leads 1"));

    Files.delete(folder.resolve("compute"));
    Await.until("the run has finished", () -> log().contains("> computed, valid true"), this::log);
  }

  @Test
  @DisplayName("On Jetty, the route answers while more than 200 requests of the service wait")
  void busyJetty() throws Exception {
    omittedJars = "(tomcat-embed-(core|websocket)|spring-boot-tomcat).*";
    int port = ports.getFirst();
    running.put(port, start(port));
    stateOf(port);
    assertTrue(log().contains("Jetty started"), this::log);

    List<Socket> waiting = new ArrayList<>();
    try {
      while (waiting.size() < 210) {
        waiting.add(new Socket("127.0.0.1", port));
        waiting
            .getLast()
            .getOutputStream()
            .write(
                ("GET /shop" + WebService.SLOW + " HTTP/1.0\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
        Await.until(
            "request " + waiting.size() + " waits",
            () -> log().contains("> waiting: " + waiting.size()));
      }
      assertEquals(403, statusOfPost(port, MvcTransport.ROUTE));
    } finally {
      for (Socket socket : waiting) {
        socket.close();
      }
    }
  }

  private void killLeaderDuringReport() throws InterruptedException {
    for (int port : ports) {
      Await.until(
          "the replica has the record of the run",
          () -> {
            stateOf(port);
            return log().contains("> " + running.get(port).pid() + " knows of the report");
          },
          this::log);
    }
    running.remove(awaitLeader()).destroyForcibly().waitFor();
    Await.until("the next leader runs the job", () -> log().contains("> reported"), this::log);
  }

  private String classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> !new File(entry).getName().matches(omittedJars))
        .collect(Collectors.joining(File.pathSeparator));
  }

  private void startMissing() throws IOException {
    for (int port : ports) {
      if (!running.containsKey(port)) {
        running.put(port, start(port));
      }
    }
    // A process answers only after its start, which may exceed the timeout of Await.
    ports.forEach(this::stateOf);
    awaitStates(List.of("follows 3", "follows 3", "leads 3"));
  }

  /**
   * The lease is long, because JVMs start beside the leader. Nothing listens at the proxy's port.
   */
  private Process start(int port) throws IOException {
    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:ActiveProcessorCount=1",
            "-Dhttp.proxyHost=127.0.0.1",
            "-Dhttp.proxyPort=" + FreePorts.next(),
            "-Dhttp.nonProxyHosts=",
            "-cp",
            classPath(),
            WebService.class.getName(),
            "--server.address=127.0.0.1",
            "--server.port=" + port,
            "--server.servlet.context-path=/shop",
            "--election.replicas=127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d"
                .formatted(ports.get(0), ports.get(1), ports.get(2)),
            "--election.lease=4s",
            "--election.election-timeout=4s..5s",
            "--election.heartbeat=250ms",
            "--election.task-grace=1m");
    java.environment().put(Secret.VARIABLE, "only-for-this-test");
    java.redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()));
    return java.directory(folder.toFile()).start();
  }

  private void stop(List<Integer> stopping) throws InterruptedException {
    stopping.forEach(port -> running.get(port).toHandle().destroy());
    for (int port : stopping) {
      running.get(port).waitFor();
      running.remove(port);
    }
  }

  private int awaitLeader() {
    List<Integer> leaders = new ArrayList<>();
    Await.until(
        "a replica leads",
        () ->
            leaders.addAll(
                running.keySet().stream()
                    .filter(port -> stateOf(port).startsWith("leads"))
                    .toList()),
        this::log);
    return leaders.getFirst();
  }

  private void awaitStates(List<String> states) {
    Await.until(
        "the states are " + states,
        () -> running.keySet().stream().map(this::stateOf).sorted().toList().equals(states),
        this::log);
  }

  private String stateOf(int port) {
    Process process = running.get(port);
    try {
      process.getOutputStream().write('?');
      process.getOutputStream().flush();
    } catch (IOException ended) {
      throw new AssertionError(log(), ended);
    }
    return process
        .errorReader()
        .lines()
        .filter(line -> line.matches("(leads|follows|waits).*"))
        .findFirst()
        .orElseThrow(() -> new AssertionError(log()));
  }

  private int statusOfPost(int port, String path) throws IOException, InterruptedException {
    URI url = URI.create("http://127.0.0.1:" + port + "/shop" + path);
    try (HttpClient client = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
      return client
          .send(
              HttpRequest.newBuilder(url)
                  .timeout(Await.TIMEOUT)
                  .POST(BodyPublishers.noBody())
                  .build(),
              BodyHandlers.discarding())
          .statusCode();
    }
  }

  private String log() {
    try {
      return Files.readString(folder.resolve("log"));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
