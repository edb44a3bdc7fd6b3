/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.event.EventKind;
import io.github.election4j.cli.event.EventLine;
import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.testkit.FreePorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that are sensitive to delays acquire the resource lock {@code processors} exclusively, so
 * that they run alone.
 */
@DisplayName("A member started by election run")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class RunProcessTest {

  @TempDir private Path folder;
  private List<String> arguments;

  @BeforeEach
  void chooseArguments() {
    String member = "only=" + FreePorts.nextAddress();
    arguments =
        new ArrayList<>(
            List.of("run", "--id", "only", "--member", member, "--state", folder.toString()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"TERM", "INT"})
  @DisplayName(
      "On SIGTERM or SIGINT, election run gives up the leadership, prints the stopped event and"
          + " exits with status 0")
  @Tag("real-time") // The member logs a second line unless it is elected within 2 s.
  void endsOnASignal(String signal) throws Exception {
    // With short timeouts, a busy machine would cause additional log messages.
    arguments.addAll(ElectionImage.SLOW_TIMING);
    try (ElectionImage command = start("--json")) {
      command.awaitLine(line -> line.contains("\"leadership-gained\""));
      ElectionImage.signal(signal, command.process().pid());
      ElectionImage.Result result = command.awaitEnd();
      assertEquals(0, result.status());
      assertEquals(1, result.messages().size(), result.messages()::toString);
      assertWording(
          "run: first line of the log", result.messages().getFirst().replaceFirst(".*?: ", ""));
      List<EventLine> events = events(result);
      EventLine last = events.get(events.size() - 1);
      assertEquals(EventKind.STOPPED, last.kind());
      assertEquals(
          count(events, EventKind.LEADERSHIP_GAINED), count(events, EventKind.LEADERSHIP_LOST));
    }
  }

  @Test
  @DisplayName(
      "election run warns if the state directory contains state for other groups but for"
          + " none of the requested groups")
  void warnsOfMistypedGroup() throws Exception {
    assertEquals(List.of(), warningsOfGroups("--group", "nightly"));
    assertEquals(List.of(), warningsOfGroups("--group", "added", "--group", "nightly"));
    List<String> warnings = warningsOfGroups("--group", "nigthly");
    assertEquals(1, warnings.size(), warnings::toString);
    assertWording("run: mistyped group", warnings.getFirst());
  }

  private List<String> warningsOfGroups(String... groups) throws Exception {
    try (ElectionImage command = start(groups)) {
      command.awaitLine(line -> line.contains("LEADS"));
      command.process().toHandle().destroy();
      return command.awaitEnd().notices();
    }
  }

  @Test
  @DisplayName("With --stop-on-eof, election run exits when its standard input is closed")
  void endsOnEndOfInput() throws Exception {
    try (ElectionImage command = start("--stop-on-eof")) {
      command.awaitLine(line -> line.contains("LEADS"));
      command.process().outputWriter().close();
      assertEquals(0, command.awaitEnd().status());
    }
  }

  @Test
  @DisplayName("With --json, election run prints its events as JSON lines in chronological order")
  void printsItsEvents() throws Exception {
    try (ElectionImage command = start("--json", "--group", "g")) {
      command.awaitLine(line -> line.contains("\"leadership-gained\""));
      command.process().destroy();
      List<EventLine> events = events(command.awaitEnd());

      assertEquals(EventKind.STARTED, events.get(0).kind());
      assertTrue(
          events.stream()
              .allMatch(event -> event.member().equals("only") && event.group().equals("g")));
      List<EventLine> inOrder = new ArrayList<>(events);
      inOrder.sort((one, other) -> one.at().compareTo(other.at()));
      assertEquals(inOrder, events);
      EventLine gained =
          events.stream()
              .filter(event -> event.kind() == EventKind.LEADERSHIP_GAINED)
              .findFirst()
              .orElseThrow();
      assertEquals("leader", gained.role());
      assertEquals("only", gained.leader().orElseThrow());
    }
  }

  @Test
  @DisplayName(
      "election run fails if the member's address is in use, but starts if --bind specifies a free"
          + " address")
  void listensElsewhere() throws Exception {
    String bind = FreePorts.nextAddress();
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      arguments.set(arguments.indexOf("--member") + 1, "only=127.0.0.1:" + taken.getLocalPort());
      try (ElectionImage command = start()) {
        ElectionImage.Result result = command.awaitEnd();
        assertEquals(2, result.status());
        assertTrue(result.messages().getLast().contains("in use"), result.messages()::toString);
      }
    }
    try (ElectionImage command = start("--bind", bind)) {
      command.awaitLine(line -> line.contains("LEADS"));
      String there = "only=" + bind;
      assertEquals(0, ElectionImage.run("status", "--member", there, "--timeout", "1m").status());
    }
  }

  @Test
  @DisplayName(
      "election run and election status read the members and the group from the environment")
  void takesTheEnvironment() throws Exception {
    int option = arguments.indexOf("--member");
    String member = arguments.remove(option + 1);
    arguments.remove(option);
    Map<String, String> environment = Map.of("ELECTION_MEMBERS", member, "ELECTION_GROUP", "g");
    try (ElectionImage command = startIn(environment, arguments)) {
      command.awaitLine(line -> line.contains("LEADS"));
      try (ElectionImage status = startIn(environment, List.of("status", "--timeout", "1m"))) {
        assertEquals(0, status.awaitEnd().status());
      }
      try (ElectionImage status = startIn(Map.of("ELECTION_MEMBERS", "only"), List.of("status"))) {
        ElectionImage.Result result = status.awaitEnd();
        assertEquals(2, result.status());
        assertTrue(
            result.messages().getLast().matches(".*ELECTION_MEMBERS.*'only'.*"),
            result.messages()::toString);
      }
    }
  }

  @Test
  @DisplayName(
      "election run reads options that are absent from the command line from the --config file,"
          + " with or without --check")
  void takesAFile() throws Exception {
    int option = arguments.indexOf("--member");
    Path file = folder.resolveSibling(folder.getFileName() + ".properties");
    Files.writeString(
        file, "member = %s%nstate = elsewhere%njson = true%n".formatted(arguments.get(option + 1)));
    try {
      arguments.subList(option, option + 2).clear();
      arguments.addAll(List.of("--config", file.toString()));
      try (ElectionImage check = start("--check")) {
        ElectionImage.Result result = check.awaitEnd();
        assertEquals(0, result.status());
        assertTrue(result.output().getFirst().matches(".*'only'.*'default'.*"), result::toString);
      }
      try (ElectionImage command = start()) {
        command.awaitLine(line -> line.contains("\"leadership-gained\""));
      }
    } finally {
      Files.delete(file);
    }
  }

  private static ElectionImage startIn(Map<String, String> environment, List<String> words)
      throws Exception {
    ProcessBuilder builder = new ProcessBuilder(ElectionImage.words(words));
    builder.environment().putAll(environment);
    return ElectionImage.start(builder);
  }

  @Test
  @DisplayName(
      "The only member of a cluster becomes the leader in a higher term after it is killed"
          + " and restarted")
  void remembersTheTerm() throws Exception {
    long first = runUntilItLeads();
    long second = runUntilItLeads();
    assertTrue(second > first, () -> first + " then " + second);
  }

  private long runUntilItLeads() throws Exception {
    try (ElectionImage command = start("--json")) {
      String line = command.awaitLine(text -> text.contains("\"leadership-gained\""));
      ElectionImage.signal("KILL", command.process().pid());
      return EventLine.fromJson(line).term();
    }
  }

  private ElectionImage start(String... more) throws Exception {
    List<String> all = new ArrayList<>(arguments);
    all.addAll(List.of(more));
    return ElectionImage.start(all.toArray(String[]::new));
  }

  private static List<EventLine> events(ElectionImage.Result result) {
    return result.output().stream().map(EventLine::fromJson).toList();
  }

  private static long count(List<EventLine> events, EventKind kind) {
    return events.stream().filter(event -> event.kind() == kind).count();
  }
}
