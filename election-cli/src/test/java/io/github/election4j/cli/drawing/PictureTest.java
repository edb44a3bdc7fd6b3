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

@DisplayName("The reader of logs")
class PictureTest {

  private static final String GOOD =
      new Logs().event(0, "a", EventKind.STARTED, 1, "follower").text();

  @Test
  @DisplayName("reads each line of a demonstration")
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
  @DisplayName("leaves out, and counts, lines that are no events")
  void leavesOut(String line) throws IOException {
    Picture picture = Logs.read(GOOD + "\n" + line + "\n\n" + GOOD.replace("started", "stopped"));
    assertEquals(1, picture.foreignLines());
    assertEquals(2, picture.histories().getFirst().lanes().getFirst().marks().size());
    assertOmission("a line", picture);
    assertTrue(Logs.page(picture).contains(picture.omissions().getFirst()));
  }

  @Test
  @DisplayName("leaves out a line that is cut off or has a wrong value")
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
  @DisplayName("holds no more of a line than the longest that a member writes")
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
  @DisplayName("keeps the newest events, and reports how many it has left out")
  void boundsEvents() throws IOException {
    Picture picture = Logs.read(Logs.longLog(Picture.MAX_ENTRIES + 10, 3));
    assertOmission("old events", picture);
  }

  @Test
  @DisplayName("draws the first members only, and reports how many events of others there were")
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
  @DisplayName("finds an event behind what a log keeper or a program has put there")
  void findsEvents(String before) throws IOException {
    assertEquals(0, Logs.read(before + GOOD).foreignLines());
  }

  @Test
  @Tag("thorough")
  @DisplayName("keeps the newest events by their times, not the last files")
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
  @DisplayName("takes a program's start once, which has a second line under its former name")
  void formerNames() throws IOException {
    String started = new Logs().event(0, "a", EventKind.PROGRAM_STARTED, 1, "leader of a").text();
    assertEquals(2, started.lines().count());
    assertEquals(1, Logs.read(started).histories().getFirst().lanes().getFirst().marks().size());
    String former = started.lines().toList().get(1).replace("\"member\":\"a\",", "");
    assertEquals(1, Logs.read(former).histories().getFirst().lanes().getFirst().marks().size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"log\":%s,\"stream\":\"stdout\",\"attrs\":{\"tag\":\"a\"}}",
        "{\"_PID\":\"812\",\"MESSAGE\":%s}",
        "\t\"MESSAGE\" : %s,",
        "level=info msg=%s pod=web-0"
      })
  @DisplayName("finds an event in a string of a log keeper")
  void findsWrappedEvents(String wrapper) throws IOException {
    String string = '"' + GOOD.replace("\"", "\\\"") + "\\r\\n\"";
    Picture picture = Logs.read(wrapper.replace("%s", string));
    assertEquals(1, picture.events());
    assertEquals(0, picture.foreignLines());
  }

  @Test
  @DisplayName("draws whole groups over the same time, and reports how many it has left out")
  void boundsGroups() {
    assertWholeGroups(1);
  }

  @Test
  @Tag("thorough")
  @DisplayName("draws whole groups also if it must leave out old events")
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
