/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.demonstration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.console.Json;
import io.github.election4j.cli.testkit.ElectionImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A stall of one second fails the demo, so each test that awaits its verdict is real-time. */
@DisplayName("The election demo subcommand")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class DemoProcessTest {

  @TempDir private Path folder;

  @TempDir private Path drawings;

  @Test
  @Tag("real-time")
  @DisplayName(
      "election demo reports exactly one new leader each time it kills a leader, and deletes"
          + " its temporary files")
  void playsToTheEnd() throws Exception {
    Path page = drawings.resolve("demo.html");
    try (ElectionImage demo = start("demo", "--kills", "2", "--draw", page.toString())) {
      ElectionImage.Result result = demo.awaitEnd();
      assertEquals(0, result.status(), () -> result.output() + " " + result.messages());
      assertTrue(
          result.output().stream().anyMatch(line -> line.startsWith("2 of 2 ")),
          () -> String.join("\n", result.output()));
      assertTrue(
          result.output().stream().allMatch(line -> line.length() <= 80),
          () -> String.join("\n", result.output()));
      assertEquals(List.of(), leftBehind());
      String drawn = Files.readString(page);
      assertDrawn(drawn);
      Matcher gap =
          Pattern.compile("(?m)^  \\d +(?:default|fast) .* (\\d{1,3})\\.\\d ms$")
              .matcher(String.join("\n", result.output()));
      while (gap.find()) {
        assertFinds("class=\"gap\"[^>]*><title>\\D*" + gap.group(1), drawn);
      }
    }
  }

  @Test
  @Tag("real-time")
  @DisplayName(
      "election demo --groups reports the failover of every group that the killed member was"
          + " leading")
  void severalGroups() throws Exception {
    try (ElectionImage demo = start("demo", "--kills", "1", "--groups", "5")) {
      ElectionImage.Result result = demo.awaitEnd();
      assertEquals(0, result.status(), () -> result.output() + " " + result.messages());
      String all = String.join("\n", result.output());
      assertFinds("1 of 1: .,\\D* [2-5] groups", all);
      assertFinds("(?m)^([2-5]) of \\1 ", all);
      assertFinds("(?m)^  " + Mode.DEFAULT.title, all);
    }
  }

  @Test
  @Tag("real-time")
  @DisplayName(
      "election demo --replicas replaces each killed leader with a new replica before it kills the"
          + " next leader")
  void replicas() throws Exception {
    try (ElectionImage demo = start("demo", "--replicas", "--kills", "3")) {
      ElectionImage.Result result = demo.awaitEnd();
      assertEquals(0, result.status(), () -> result.output() + " " + result.messages());
      List<String> lines = result.output();
      Pattern allVote = Pattern.compile("=>[^=]*?;\\s+3\\s+of\\s+3\\s");
      assertEquals(3, allVote.matcher(String.join("\n", lines)).results().count(), lines::toString);
      assertTrue(lines.stream().anyMatch(line -> line.startsWith("3 of 3 ")));
      assertFinds("(?m)^  1 +default .*\n  2 +default .*\n  3 +fast ", String.join("\n", lines));
      assertTrue(lines.stream().allMatch(line -> line.length() <= 80), lines::toString);
      assertEquals(List.of(), leftBehind());
    }
  }

  /**
   * Checks the HTML page that {@code --draw} has written. The votes and leases on that page come
   * from the details of the members' events.
   */
  private static void assertDrawn(String page) {
    assertTrue(page.contains("3 members, "), page);
    assertTrue(page.contains(" 1 of 2: "), page);
    assertTrue(page.contains(" 2 of 2: "), page);
    assertFinds("class=\"vote\"[^>]*><title>", page);
    assertFinds("class=\"lease\"[^>]*><title>", page);
  }

  @Test
  @DisplayName(
      "On SIGTERM, election demo terminates its member processes and deletes its temporary files")
  void isTidyWhenAskedToEnd() throws Exception {
    try (ElectionImage demo = start("demo", "--json")) {
      List<ProcessHandle> members = awaitMembers(demo);
      demo.process().destroy();
      demo.awaitEnd();
      awaitEnd(members);
      assertEquals(List.of(), leftBehind());
    }
  }

  @Test
  @DisplayName("The member processes exit when election demo is killed")
  void leavesNoOrphans() throws Exception {
    try (ElectionImage demo = start("demo", "--json")) {
      List<ProcessHandle> members = awaitMembers(demo);
      demo.process().destroyForcibly();
      awaitEnd(members);
      demo.awaitEnd();
    }
  }

  private static void assertFinds(String pattern, String text) {
    assertTrue(Pattern.compile(pattern).matcher(text).find(), () -> pattern + " in " + text);
  }

  /** Starts {@code election demo} with a separate folder for temporary files. */
  private ElectionImage start(String... arguments) throws Exception {
    List<String> words = ElectionImage.words(List.of(arguments));
    words.addAll(ElectionImage.SLOW_TIMING);
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().put("JDK_JAVA_OPTIONS", "-Djava.io.tmpdir=" + folder);
    // "election run" refuses this variable, so the demo must not pass it to its members.
    builder.environment().put("ELECTION_JOINING", "true");
    return ElectionImage.start(builder);
  }

  private List<Path> leftBehind() throws Exception {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }

  /** Waits for the first leader, and returns the processes of the three members. */
  private static List<ProcessHandle> awaitMembers(ElectionImage demo) throws Exception {
    List<ProcessHandle> members = new ArrayList<>();
    demo.awaitLine(line -> {
      if (line.contains("\"demo-process-started\"")) {
        long pid = Long.parseLong(Json.readFlat(line).get("pid"));
        Optional<ProcessHandle> member = ProcessHandle.of(pid);
        member.ifPresent(members::add);
      }
      return line.contains("\"demo-agreed\"");
    });
    assertEquals(3, members.size());
    return members;
  }

  private static void awaitEnd(List<ProcessHandle> processes) throws Exception {
    for (ProcessHandle process : processes) {
      process.onExit().get(ElectionImage.TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
  }
}
