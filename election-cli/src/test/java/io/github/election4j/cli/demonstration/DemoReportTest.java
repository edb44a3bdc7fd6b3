/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.demonstration;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.cli.cluster.LeaderHistory.Failover;
import io.github.election4j.cli.cluster.LeaderHistory.Tenure;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.demonstration.DemoSummary.Kill;
import io.github.election4j.cli.event.EventKind;
import io.github.election4j.cli.event.EventLine;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The output of election demo")
class DemoReportTest {

  private static final Instant START = Instant.parse("2026-01-31T09:05:00Z");
  private static final Tenure OLD = new Tenure("demo", "a", 1, START);
  private static final Tenure NEW = new Tenure("demo", "b", 2, START.plusMillis(190));

  private static final Failover GOOD = new Failover(OLD, START, START, List.of(NEW));

  @Test
  @DisplayName("election demo prints the main events of each failover in chronological order")
  void isATimeline() {
    assertWording("demo: one kill", show(false, false, DemoReportTest::oneKill));
  }

  @Test
  @DisplayName("election demo prints every member event if the user requests all events")
  void showsAllEvents() {

    assertWording("demo: all events", show(true, false, DemoReportTest::oneKill));
  }

  private static void oneKill(DemoReport report) {
    report.begin(START, "Kill 1");
    report.event(event(190, EventKind.LEADERSHIP_GAINED));
    report.event(event(180, EventKind.LEADER_ELECTED));
    report.event(event(185, EventKind.STARTED));
    report.killed(START, OLD);
    report.replaced(Set.of("b"), List.of(NEW), List.of(GOOD));
  }

  @Test
  @DisplayName(
      "The summary of election demo compares the failover times of the default mode and the fast"
          + " mode")
  void comparesModes() {
    List<Kill> kills =
        List.of(kill(Mode.DEFAULT, 950), kill(Mode.DEFAULT, 980), kill(Mode.FAST, 20));
    assertWording("demo: both modes", new DemoSummary(kills, 3).toText(false));
    assertWording("demo: both modes, several groups", new DemoSummary(kills, 3).toText(true));
  }

  private static Kill kill(Mode mode, long millis) {
    Tenure next = new Tenure("demo", "b", 2, START.plusMillis(millis));
    return new Kill(mode, new Failover(OLD, START, START, List.of(next)));
  }

  @Test
  @DisplayName(
      "The summary of election demo counts leadership losses that were not caused by a kill,"
          + " and still reports success")
  void countsOtherLosses() {
    DemoSummary summary = new DemoSummary(List.of(kill(Mode.FAST, 10)), 5);

    assertWording("demo: losses without a kill", summary.toText(false));

    assertTrue(summary.isGood());
  }

  @Test
  @DisplayName(
      "If a leader loses its leadership before election demo kills it, the leaderless time"
          + " is measured from the loss instead of the kill")
  void explainsEarlyLoss() {
    Failover early = new Failover(OLD, START.minusMillis(95), START, List.of(NEW));
    String shown =
        show(
            false,
            false,
            report -> {
              report.replaced(Set.of("b"), List.of(NEW), List.of(early));
              report.finish(new DemoSummary(List.of(new Kill(Mode.FAST, early)), 1));
            });
    assertWording("demo: loss before the kill", shown);
  }

  @Test
  @DisplayName(
      "The summary of election demo reports each killed leader that was not succeeded by exactly"
          + " one new leader")
  void reportsBadFailovers() {
    Tenure third = new Tenure("demo", "c", 3, START.plusMillis(900));
    List<Kill> kills =
        List.of(
            new Kill(Mode.FAST, new Failover(OLD, START, START, List.of(NEW, third))),
            new Kill(Mode.FAST, new Failover(third, START, START, List.of())));

    assertWording("demo: bad failovers", new DemoSummary(kills, 3).toText(false));
  }

  @Test
  @DisplayName("election demo --json prints its own events and the members' events as JSON lines")
  void isJsonLines() {
    String shown =
        show(
            false,
            true,
            report -> {
              report.begin(START, "Kill 1");
              report.killed(START, OLD);
              report.event(event(190, EventKind.LEADERSHIP_GAINED));
              report.end();
            });
    String at = "{\"at\":\"2026-01-31T09:05:00.000000Z\",\"group\":\"demo\",\"event\":";
    assertEquals(
        List.of(
            at + "\"demo-act\",\"title\":\"Kill 1\"}",
            at + "\"demo-killed\",\"member\":\"a\",\"term\":1}",
            event(190, EventKind.LEADERSHIP_GAINED).toJson()),
        shown.lines().toList());
  }

  @Test
  @DisplayName("The last line of election demo --json summarizes all failovers")
  void isSummedUp() {
    String shown =
        show(
            false,
            true,
            report -> {
              report.started(Member.of("a", "h:1"), 42);
              report.begin(START, "Kill 1");
              report.replaced(Set.of("b"), List.of(NEW), List.of(GOOD));
              Kill last = new Kill(Mode.FAST, new Failover(NEW, START, START, List.of()));
              report.finish(new DemoSummary(List.of(new Kill(Mode.DEFAULT, GOOD), last), 3));
            });
    List<String> afterTime = shown.lines().map(line -> line.substring(36)).toList();
    assertEquals(
        List.of(
            "\"group\":\"demo\",\"event\":\"demo-process-started\",\"member\":\"a\",\"address\":\"h:1\",\"pid\":42}",
            "\"group\":\"demo\",\"event\":\"demo-act\",\"title\":\"Kill 1\"}",
            "\"group\":\"demo\",\"event\":\"demo-agreed\",\"leader\":\"b\",\"term\":2,\"gapMicros\":190000}",
            "\"group\":\"demo\",\"event\":\"demo-finished\",\"good\":false,\"kills\":["
                + "{\"oldLeader\":\"a\",\"oldTerm\":1,\"newLeaders\":1,\"newLeader\":\"b\",\"newTerm\":2,\"gapMicros\":190000,\"good\":true,\"refusedMeansDead\":false},"
                + "{\"oldLeader\":\"b\",\"oldTerm\":2,\"newLeaders\":0,\"good\":false,\"refusedMeansDead\":true}],\"lostWithoutKill\":1}"),
        afterTime);
  }

  @Test
  @DisplayName(
      "With several groups, election demo prints how many groups each member leads, in lines of at"
          + " most 80 characters")
  void severalGroups() {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    Terminal terminal = new Terminal(output, OutputStream.nullOutputStream());
    DemoReport report = new DemoReport(terminal, true, false, false, Optional.empty());
    report.begin(START, "many words ".repeat(9));
    report.replaced(new TreeSet<>(Set.of("b", "c")), List.of(OLD, NEW, NEW), List.of(GOOD, GOOD));
    String shown = output.toString(StandardCharsets.UTF_8);

    assertWording("demo: several groups", shown);
    assertTrue(shown.lines().allMatch(line -> line.length() <= 80), shown);
  }

  private static EventLine event(long millis, EventKind kind) {
    return new EventLine(
        START.plusMillis(millis), "b", "demo", kind, 2, Optional.of("b"), "leader", Map.of());
  }

  private static String show(boolean allEvents, boolean json, Consumer<DemoReport> play) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    play.accept(
        new DemoReport(
            new Terminal(output, OutputStream.nullOutputStream()),
            false,
            allEvents,
            json,
            Optional.empty()));
    return output.toString(StandardCharsets.UTF_8);
  }
}
