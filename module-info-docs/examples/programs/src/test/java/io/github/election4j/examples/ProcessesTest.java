/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.socket.SocketTransport;
import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The process is member {@code a}; two more members live in the JVM of the test. */
@DisplayName("The example programs in separate processes")
class ProcessesTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Path QUICK = Path.of("../../../.mvn/quick.options").toAbsolutePath();

  @TempDir private Path folder;
  private final List<String> members = new ArrayList<>();
  private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
  private Process process;
  private Election next;

  @AfterEach
  void end() throws IOException {
    process.destroyForcibly().onExit().join();
    if (next != null) {
      next.close();
    }
    System.err.print(Files.readString(folder.resolve("errors")));
  }

  @Test
  @DisplayName(
      "With the HTTP example transport, another member takes over when the leader's process is"
          + " killed with SIGKILL")
  void http() throws Exception {
    start(Consumer.class, "examples.http", "localhost:%d", true);
    try (Election voter = voter("http")) {
      assertEquals("a", voter.awaitLeader(PATIENCE).id());
      assertConsumes();
      assertReplaced(process::destroyForcibly);
    }
  }

  @Test
  @DisplayName(
      "With the UDP example transport, a leader that receives SIGTERM shuts down cleanly, and"
          + " another member takes over")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
  void udp() throws Exception {
    start(Application.class, "examples.udp", "localhost:%d", true);
    try (Election voter = voter("udp")) {
      assertEquals("a", voter.awaitLeader(PATIENCE).id());
      String alive = nextLine().replace("health: ", "");
      URL leads = URI.create(alive.replace("/alive", "/leader")).toURL();
      Await.until("the program reports that it leads", () -> answers(leads));
      URL ready = URI.create(alive.replace("/alive", "/ready")).toURL();
      Await.until("the program reports that it is ready", () -> answers(ready));
      assertReplaced(process.toHandle()::destroy);
      assertEquals("closed", nextLine());
    }
  }

  @Test
  @DisplayName(
      "The consumer example, run on the class path, consumes messages as the leader, and another"
          + " member takes over after SIGTERM")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
  void tcp() throws Exception {
    start(Consumer.class, "transport.socket", "localhost:%d", false);
    try (Election voter = voter("socket")) {
      assertEquals("a", voter.awaitLeader(PATIENCE).id());
      assertConsumes();
      assertReplaced(process.toHandle()::destroy);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Consumer.class, Application.class})
  @DisplayName(
      "An example program exits with status 1 if it is started with a copy of a running member's"
          + " state directory")
  void failure(Class<?> program) throws Exception {
    chooseAddresses("localhost:%d");
    Path state = folder.resolve("original");
    // The original listens at another port, so that the copy can start.
    SocketTransport elsewhere =
        SocketTransport.builder().bind("localhost:" + FreePorts.next()).build();
    try (Election b = member("b", "socket").eligible(false).start();
        Election c = member("c", "socket").eligible(false).start();
        Election original =
            Members.member(words("a")).transport(elsewhere).stateDirectory(state).start()) {
      for (Election member : List.of(original, b, c)) {
        assertEquals("a", member.awaitLeader(PATIENCE).id());
      }
      try (Stream<Path> files = Files.walk(state)) {
        for (Path file : files.toList()) {
          Files.copy(file, folder.resolve("state").resolve(state.relativize(file)));
        }
      }

      launch(program, "transport.socket", false);

      assertTrue(process.waitFor(PATIENCE), "the program exits");
      assertEquals(1, process.exitValue());
      String errors = Files.readString(folder.resolve("errors"));
      assertTrue(errors.contains("ElectionException: member 'a' has failed"), errors);
    }
  }

  private void start(Class<?> program, String transport, String address, boolean modules)
      throws IOException {
    chooseAddresses(address);
    launch(program, transport, modules);
  }

  private void chooseAddresses(String address) throws IOException {
    for (String id : List.of("a", "b", "c")) {
      members.add(id + "=" + address.formatted(FreePorts.next()));
    }
  }

  /** With nothing on its path but what a user would copy there. */
  private void launch(Class<?> program, String transport, boolean modules) throws IOException {
    Module own = program.getModule();
    String api = "io.github.election4j";
    Set<String> wanted = Set.of(api, api + ".core", own.getName(), api + "." + transport);
    String path =
        own.getLayer().configuration().modules().stream()
            .filter(module -> wanted.contains(module.name()))
            .map(module -> Path.of(module.reference().location().orElseThrow()).toString())
            .collect(Collectors.joining(File.pathSeparator));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:VMOptionsFile=" + QUICK);
    command.addAll(
        modules
            ? List.of("--module-path", path, "--module", own.getName() + "/" + program.getName())
            : List.of("-cp", path, program.getName()));
    command.addAll(List.of(words("a")));
    process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectError(folder.resolve("errors").toFile())
            .start();
    Thread.startVirtualThread(() -> process.inputReader().lines().forEach(lines::add));
  }

  private void assertConsumes() throws IOException, InterruptedException {
    process.outputWriter().write("a message" + System.lineSeparator());
    process.outputWriter().flush();
    assertTrue(nextLine().startsWith("a message, in term "));
  }

  private String nextLine() throws InterruptedException {
    String line = lines.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    assertNotNull(line, "it prints no line");
    return line;
  }

  private static boolean answers(URL question) {
    try {
      return ((HttpURLConnection) question.openConnection()).getResponseCode() == 200;
    } catch (IOException notYet) {
      return false;
    }
  }

  private void assertReplaced(Runnable ending) throws Exception {
    long term = next.awaitLeader(PATIENCE).term();
    CountDownLatch leads = new CountDownLatch(1);
    next.whileLeader(leadership -> leads.countDown());
    next.eligible(true);
    ending.run();
    assertTrue(leads.await(PATIENCE.toSeconds(), TimeUnit.SECONDS), "the other member leads");
    assertTrue(next.leader().orElseThrow().term() > term);
  }

  /**
   * Starts the witness c, which votes and never leads. The first election also needs b, which is
   * ineligible for now, so that the process is elected first.
   */
  private Election voter(String transport) {
    next = member("b", transport).eligible(false).start();
    return member("c", transport).priority(0).start();
  }

  private ElectionBuilder member(String id, String transport) {
    return Members.member(words(id)).transport(transport).volatileVotes();
  }

  private String[] words(String self) {
    List<String> words = new ArrayList<>(List.of(self));
    words.addAll(members);
    return words.toArray(String[]::new);
  }
}
