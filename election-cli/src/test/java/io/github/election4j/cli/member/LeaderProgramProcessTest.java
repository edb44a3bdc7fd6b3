/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.console.Json;
import io.github.election4j.cli.event.EventKind;
import io.github.election4j.cli.event.EventLine;
import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.cli.testkit.ListeningSockets;
import io.github.election4j.cli.testkit.Processes;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that are sensitive to delays acquire the resource lock {@code processors} exclusively, so
 * that they run alone.
 */
@DisplayName("The supervised program that election run starts on the leader")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class LeaderProgramProcessTest {

  @TempDir private Path folder;
  private List<String> member;

  @BeforeEach
  void chooseMember() {
    String address = FreePorts.nextAddress();
    member = new ArrayList<>(List.of("run", "--id", "only", "--member", "only=" + address));
    member.addAll(List.of("--state", folder.resolve("state").toString()));
    member.addAll(ElectionImage.SLOW_TIMING);
  }

  @Test
  @DisplayName(
      "election run forwards the supervised program's standard output, and exits with the"
          + " program's exit status")
  void passesOn() throws Exception {
    ElectionImage.Result result =
        run("echo $ELECTION_ID $ELECTION_GROUP $ELECTION_TERM; cat; exit 7");
    assertEquals(7, result.status());
    // Accept several lines, because on a busy machine the lease may expire and the program may run
    // again.
    assertTrue(
        !result.output().isEmpty()
            && result.output().stream().allMatch(line -> line.matches("only default \\d+")),
        result.output()::toString);
    assertTrue(
        result.messages().stream().anyMatch(line -> line.matches(".*  only  .* 7 \\(.*\\)")),
        result.messages()::toString);
  }

  @Test
  @DisplayName(
      "election run --json reports the supervised program's process id on start, and the"
          + " exit status on exit")
  void events() throws Exception {
    ElectionImage.Result result = run("true", "--json");
    assertEquals(0, result.status());
    List<EventLine> events = events(result);
    assertWording("program: exits at once", String.join("\n", noticesAfterFirstWait(result)));
    EventLine started = last(events, EventKind.PROGRAM_STARTED);
    assertTrue(Long.parseLong(started.details().get("pid")) > 0);
    assertTrue(started.toJson().contains("\"pid\":" + started.details().get("pid")));
    EventLine ended = last(events, EventKind.PROGRAM_ENDED);
    assertEquals("0", ended.details().get("status"));
    assertEquals(started.term(), ended.term());
    assertEquals(1, events.stream().filter(line -> line.kind() == EventKind.STOPPED).count());
  }

  /** The first notice reports that the first program waits. Its time varies, so it is left out. */
  private static List<String> noticesAfterFirstWait(ElectionImage.Result result) {
    List<String> notices = result.notices();
    assertTrue(notices.getFirst().matches(".* starts in \\d+ ms.*"), notices::toString);
    return notices.subList(1, notices.size());
  }

  @Test
  @DisplayName("election run exits with status 127 if the supervised program cannot be started")
  void cannotStart() throws Exception {
    member.addAll(List.of("--", folder.resolve("absent").toString()));
    ElectionImage.Result result = ElectionImage.run(member.toArray(String[]::new));
    assertEquals(127, result.status());
    assertTrue(
        result.messages().stream()
            .anyMatch(line -> line.contains(folder.resolve("absent").toString())),
        result.messages()::toString);
  }

  @Test
  @DisplayName(
      "election run --restart starts the supervised program again in a later term after the program"
          + " exits")
  void restart() throws Exception {
    try (ElectionImage election = start("echo run $ELECTION_TERM", "--restart")) {
      long first = termOf(election.awaitLine(line -> line.startsWith("run ")));
      long second = termOf(election.awaitLine(line -> line.startsWith("run ")));
      assertTrue(second > first, () -> first + " then " + second);
      election.process().destroy();
      assertEquals(0, election.awaitEnd().status());
    }
  }

  @Test
  @DisplayName(
      "election run --restart restarts a failing program after a back-off that doubles with each"
          + " failure")
  void backOff() throws Exception {
    try (ElectionImage election = start("echo run $ELECTION_TERM; exit 3", "--restart")) {
      for (int run = 0; run < 3; run++) {
        election.awaitLine(line -> line.startsWith("run "));
      }
      ElectionImage.signal("TERM", election.process().pid());
      List<String> notices = noticesAfterFirstWait(election.awaitEnd());
      assertWording("program: back-off", String.join("\n", notices.subList(0, 2)));
    }
  }

  @ParameterizedTest
  @CsvSource({"TERM, 'trap \"\" TERM; '", "INT, ''"})
  @DisplayName(
      "On SIGTERM or SIGINT, election run terminates the supervised program, forcibly if necessary,"
          + " before exiting")
  @Tag("real-time") // The program must be gone within KILL_TIMEOUT after the grace period.
  void endsWithTheMember(String signal, String trap) throws Exception {
    String script = trap + "echo pid $$; while :; do sleep 1; done";
    try (ElectionImage election = start(script, "--grace", "200ms")) {
      long pid = termOf(election.awaitLine(line -> line.startsWith("pid ")));
      ElectionImage.signal(signal, election.process().pid());
      ElectionImage.Result result = election.awaitEnd();
      assertTrue(!Processes.isRunning(pid));
      assertEquals(0, result.status(), result.messages()::toString);
    }
  }

  @Test
  @DisplayName(
      "If the supervisor process is killed, election run terminates the supervised program and"
          + " exits with status 1")
  void supervisorKilled() throws Exception {
    try (ElectionImage election = start("exec sleep 1000", "--json")) {
      // Wait for PROGRAM_STARTED. Before this event, the member does not have the program's process
      // id, and so cannot terminate the program.
      String started = election.awaitLine(line -> line.contains(EventKind.PROGRAM_STARTED.word()));
      long pid = Long.parseLong(EventLine.fromJson(started).details().get("pid"));
      ProcessHandle supervisor = election.process().children().findFirst().orElseThrow();
      ElectionImage.signal("KILL", supervisor.pid());
      assertEquals(1, election.awaitEnd().status());
      assertTrue(!Processes.isRunning(pid));
    }
  }

  @Test
  @DisplayName(
      "On exit, election run terminates both the supervised program and the supervisor"
          + " process, even if the supervisor is paused")
  void supervisorStopped() throws Exception {
    try (ElectionImage election = start("exec sleep 1000", "--json", "--grace", "100ms")) {
      String started = election.awaitLine(line -> line.contains(EventKind.PROGRAM_STARTED.word()));
      long pid = Long.parseLong(EventLine.fromJson(started).details().get("pid"));
      ProcessHandle supervisor = election.process().children().findFirst().orElseThrow();
      ElectionImage.signal("STOP", supervisor.pid());
      election.process().destroy();
      // The status is 1 if the member killed the supervisor before the member had begun to close.
      assertTrue(election.awaitEnd().status() <= 1);
      assertTrue(!Processes.isRunning(pid));
      assertTrue(!Processes.isRunning(supervisor.pid()));
    }
  }

  @ParameterizedTest
  @CsvSource({"true, false, 1", "false, false, 4", "false, true, 4"})
  @DisplayName(
      "After a program was reported as stuck, election run exits with status 4 unless the"
          + " supervisor confirms that the program has ended")
  @Tag("real-time") // The report must arrive before the member considers the supervisor hung.
  void stuck(boolean endsLate, boolean supervisorDies, int status) throws Exception {
    member.addAll(List.of("--grace", "100ms", "--", "sh", "-c", "echo pid $$; exec sleep 1000"));
    ProcessBuilder builder = new ProcessBuilder(ElectionImage.words(member));
    try (ElectionImage election = ElectionImage.start(builder.redirectErrorStream(true))) {
      long pid = termOf(election.awaitLine(line -> line.startsWith("pid ")));
      // This JVM holds the program's inherited pipe, as a killed process does until the kernel has
      // freed its memory.
      InputStream pipe = Files.newInputStream(Path.of("/proc/" + pid + "/fd/9"));
      try {
        ElectionImage.signal("TERM", election.process().pid());
        election.awaitLine(line -> line.startsWith("election run:"));
        if (endsLate) {
          pipe.close();
        }
        if (supervisorDies) {
          election.process().children().forEach(ProcessHandle::destroyForcibly);
        }
        assertTrue(election.process().waitFor(ElectionImage.TIMEOUT_SECONDS, TimeUnit.SECONDS));
        assertEquals(status, election.process().exitValue());
      } finally {
        pipe.close();
      }
    }
  }

  @Test
  @DisplayName(
      "election run and its child processes listen on only one TCP port in total, even while"
          + " a program is supervised")
  void noOtherPort() throws Exception {
    try (ElectionImage election = start("exec sleep 1000", "--json")) {
      election.awaitLine(line -> line.contains(EventKind.PROGRAM_STARTED.word()));
      List<Long> processes = new ArrayList<>(List.of(election.process().pid()));
      election.process().descendants().forEach(below -> processes.add(below.pid()));
      assertEquals(1, ListeningSockets.of(processes).size());
    }
  }

  @Test
  @DisplayName(
      "election run --json never mixes an event and the supervised program's output in the same"
          + " line")
  void wholeLines() throws Exception {
    String script = "echo '{\"own\":1}'; printf '{\"half\":'; sleep 0.2; printf '2}'";
    List<String> output = run(script, "--json").output();
    // Every line must be a JSON object, and no line may be empty.
    output.forEach(Json::readFlat);
    assertTrue(output.containsAll(List.of("{\"own\":1}", "{\"half\":2}")), output::toString);
    int half = output.lastIndexOf("{\"half\":2}");
    int ended = output.size() - 1;
    while (!output.get(ended).contains(EventKind.PROGRAM_ENDED.word())) {
      ended--;
    }
    assertTrue(half < ended, output::toString);
  }

  @Test
  @DisplayName(
      "The supervised program inherits environment variables even if their names are not valid in a"
          + " shell")
  void inheritsEnvironment() throws Exception {
    member.addAll(List.of("--", "env"));
    // The shell writes the bytes of "é", because a JVM without a UTF-8 locale would pass "?".
    String withVariables =
        """
        exec env 'spring.datasource.password=a b
        c' "my-app=$(printf '\\303\\251')" "$@"
        """;
    List<String> words = new ArrayList<>(List.of("sh", "-c", withVariables, "sh"));
    words.addAll(ElectionImage.words(member));
    try (ElectionImage election = ElectionImage.start(new ProcessBuilder(words))) {
      List<String> output = election.awaitEnd().output();
      assertTrue(output.contains("spring.datasource.password=a b"), output::toString);
      assertTrue(output.contains("my-app=é"), output::toString);
      assertTrue(output.stream().noneMatch(line -> line.startsWith("ELECTION_KEPT")));
    }
  }

  @Test
  @DisplayName(
      "election run starts one program instance for each group that the member leads, and"
          + " each instance can exit independently")
  void oncePerGroup() throws Exception {
    String script = "echo run $ELECTION_GROUP; test $ELECTION_GROUP = x || exec sleep 1000";
    try (ElectionImage election = start(script, "--group", "x", "--group=y", "--restart")) {
      Set<String> seen = new TreeSet<>();
      election.awaitLine(line -> seen.add(line) && seen.containsAll(List.of("run x", "run y")));
      // Group x's program has exited and is restarted, while group y's program keeps running.
      election.awaitLine("run x"::equals);
      election.process().destroy();
      ElectionImage.Result result = election.awaitEnd();
      assertEquals(0, result.status());
      assertEquals(1, result.output().stream().filter("run y"::equals).count());
    }
  }

  private static List<EventLine> events(ElectionImage.Result result) {
    return result.output().stream()
        .filter(line -> line.startsWith("{"))
        .map(EventLine::fromJson)
        .toList();
  }

  private ElectionImage.Result run(String script, String... options) throws Exception {
    try (ElectionImage election = start(script, options)) {
      return election.awaitEnd();
    }
  }

  private ElectionImage start(String script, String... options) throws IOException {
    List<String> words = new ArrayList<>(member);
    words.addAll(List.of(options));
    words.addAll(List.of("--", "sh", "-c", script));
    return ElectionImage.start(words.toArray(String[]::new));
  }

  private static long termOf(String line) {
    return Long.parseLong(line.substring(line.indexOf(' ') + 1));
  }

  private static EventLine last(List<EventLine> events, EventKind kind) {
    return events.stream()
        .filter(line -> line.kind() == kind)
        .reduce((earlier, later) -> later)
        .orElseThrow(() -> new AssertionError(events));
  }
}
