/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.drawing;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.event.EventKind;
import java.io.IOException;
import java.nio.file.Files;
import java.util.IntSummaryStatistics;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The log reader of election draw")
class PictureTest {

  private static final String GOOD =
      new Logs().event(0, "a", EventKind.STARTED, 1, "follower").text();

  @Test
  @DisplayName("election draw recognizes every line in a recorded log of election demo")
  void readsADemonstration() throws IOException {
    Picture picture = Logs.picture(Logs.DEMO);
    assertEquals(0, picture.foreignLines());
    List<String> members =
        picture.histories().getFirst().lanes().stream().map(History.Lane::member).toList();
    assertEquals(List.of("a", "b", "c"), members);
    long count =
        Files.readString(Logs.DEMO).lines().filter(line -> line.contains("\"role\":")).count();
    long marks =
        picture.histories().getFirst().lanes().stream()
            .mapToLong(lane -> lane.marks().size())
            .sum();
    assertEquals(count + 2, marks, "two kills besides");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hello",
        "{",
        "{\"at\":\"2026-01-31T09:05:00.000000Z\"}",
        "{\"event\":\"demo-killed\",\"group\":\"g\",\"member\":\"a\",\"at\":\"never\"}",
        "{\"event\":\"demo-killed\",\"group\":\"g\",\"member\":\"<b>\",\"at\":\"2026-01-31T09:05:00.000000Z\"}",
        "{\"event\":\"demo-act\",\"group\":\"<b>\",\"at\":\"2026-01-31T09:05:00.000000Z\"}",
        "\"event\":\"demo-finished\"",
      })
  @DisplayName("election draw skips and counts log lines that are not events")
  void leavesOut(String line) throws IOException {
    Picture picture = Logs.read(GOOD + "\n" + line + "\n\n" + GOOD.replace("started", "stopped"));
    assertEquals(1, picture.foreignLines());
    assertEquals(2, picture.histories().getFirst().lanes().getFirst().marks().size());
    assertOmission("a line", picture);
    assertTrue(Logs.page(picture).contains(picture.omissions().getFirst()));
  }

  @Test
  @DisplayName("election draw skips a log line that is truncated or contains an invalid value")
  void leavesOutDamagedLines() throws IOException {
    for (int end = 1; end < GOOD.length(); end++) {
      assertEquals(1, Logs.read(GOOD.substring(0, end)).foreignLines(), GOOD.substring(0, end));
    }
    for (String damaged :
        List.of(
            GOOD.replace("\"a\"", "\"a b\""),
            GOOD.replace("follower", "king"),
            GOOD.replaceFirst("\"at\":\"[^\"]*", "\"at\":\"+999999999-12-31T23:59:59."),
            GOOD.replace("\"term\":1", "\"term\":-1"),
            GOOD.replace("\"leader\":null", "\"leader\":\"<script>\""))) {
      assertEquals(1, Logs.read(damaged).foreignLines(), damaged);
    }
  }

  @Test
  @DisplayName("election draw skips a log line that exceeds the maximum line length")
  void boundsLines() throws IOException {
    String longLine =
        new Logs()
            .event(0, "a", EventKind.WARNING, 1, "follower")
            .with("message", "x".repeat(70_000))
            .text();
    Picture picture = Logs.read(longLine + "\n" + GOOD);
    assertEquals(1, picture.foreignLines());
    assertEquals(1, picture.histories().getFirst().lanes().getFirst().marks().size());
  }

  @Test
  @DisplayName(
      "If a log has too many events, election draw drops the oldest events and reports how"
          + " many were dropped")
  void boundsEvents() throws IOException {
    Picture picture = Logs.read(Logs.longLog(Picture.MAX_ENTRIES + 10, 3));
    assertOmission("old events", picture);
  }

  @Test
  @DisplayName(
      "If a log has too many members, election draw shows only the first members and reports"
          + " how many events were omitted")
  void boundsMembers() throws IOException {
    Picture picture = Logs.read(Logs.longLog(5 * (Lanes.MAX_LANES + 2), 1_000));
    assertEquals(Lanes.MAX_LANES, picture.histories().getFirst().lanes().size());
    assertOmission("members", picture);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\uFEFF",
        "Dec 23 16:36:50 m1 election[812]: ",
        "[pod/web-0/election] ",
        "2026-01-31T09:05:00.1Z stdout F ",
        "progress 50%"
      })
  @DisplayName(
      "election draw recognizes an event even if a logging system or a program has added a prefix"
          + " to the line")
  void findsEvents(String before) throws IOException {
    assertEquals(0, Logs.read(before + GOOD).foreignLines());
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "If a log has too many events, election draw keeps the newest events by timestamp, not"
          + " by position in the input")
  void severalFiles() throws IOException {
    Logs all = new Logs();
    for (String member : List.of("a", "b")) {
      for (int at = 0; at < Picture.MAX_ENTRIES; at++) {
        all.event(at, member, EventKind.LEADER_ELECTED, 1, "follower");
      }
    }
    History history = Logs.read(all.text()).histories().getFirst();
    assertEquals(List.of("a", "b"), history.lanes().stream().map(History.Lane::member).toList());
    assertEquals(Picture.MAX_ENTRIES / 2, history.lanes().getFirst().marks().size());
  }

  @Test
  @DisplayName("election draw shows a program's start as one mark")
  void programStart() throws IOException {
    String started = new Logs().event(0, "a", EventKind.PROGRAM_STARTED, 1, "leader of a").text();
    assertEquals(1, Logs.read(started).histories().getFirst().lanes().getFirst().marks().size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"log\":%s,\"stream\":\"stdout\",\"attrs\":{\"tag\":\"a\"}}",
        "{\"_PID\":\"812\",\"MESSAGE\":%s}",
        "\t\"MESSAGE\" : %s,",
        "level=info msg=%s pod=web-0"
      })
  @DisplayName(
      "election draw recognizes an event that a logging system has wrapped in a quoted string")
  void findsWrappedEvents(String wrapper) throws IOException {
    String string = '"' + GOOD.replace("\"", "\\\"") + "\\r\\n\"";
    Picture picture = Logs.read(wrapper.replace("%s", string));
    assertEquals(1, picture.events());
    assertEquals(0, picture.foreignLines());
  }

  @Test
  @DisplayName(
      "If a log has too many groups, election draw omits whole groups and reports how many"
          + " were omitted")
  void boundsGroups() {
    assertWholeGroups(1);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "If a log has too many groups and too many events, election draw still shows all"
          + " members of each remaining group")
  void boundsGroupsAndEvents() {
    assertWholeGroups(200);
  }

  private static void assertWholeGroups(int events) {
    Picture picture = new Picture();
    for (String member : List.of("a", "b", "c")) {
      for (int at = 0; at < events; at++) {
        String line = new Logs().event(at, member, EventKind.WARNING, 1, "follower").text();
        for (int group = 0; group < 100; group++) {
          picture.takeLine(line.replace("\"g\"", "\"g" + group + "\""));
        }
      }
    }
    assertEquals(21, picture.histories().size());
    for (History history : picture.histories()) {
      IntSummaryStatistics marks =
          history.lanes().stream().mapToInt(lane -> lane.marks().size()).summaryStatistics();
      assertEquals(3, marks.getCount());
      assertTrue(marks.getMax() - marks.getMin() <= 1, marks::toString);
    }
    assertOmission("groups", picture);
  }

  private static void assertOmission(String subject, Picture picture) {
    assertWording("draw: omits " + subject, picture.omissions().getFirst());
  }
}
