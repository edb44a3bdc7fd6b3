/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.log;

import static io.github.election4j.core.log.RepeatFilter.Decision.COUNT_AS_OTHER_GROUP;
import static io.github.election4j.core.log.RepeatFilter.Decision.COUNT_AS_REPEAT;
import static io.github.election4j.core.log.RepeatFilter.Decision.WRITE;
import static io.github.election4j.core.log.RepeatFilter.MAX_TOPICS;
import static io.github.election4j.core.log.RepeatFilter.MAX_WARNINGS;
import static io.github.election4j.core.log.RepeatFilter.PERIOD_NANOS;
import static io.github.election4j.core.log.RepeatFilter.QUIET_NANOS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.core.log.LogLine.Source;
import io.github.election4j.core.log.RepeatFilter.Decision;
import io.github.election4j.internal.settings.AdvisedCommands;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The filter for repeated log lines")
class RepeatFilterTest {

  private final RepeatFilter filter = new RepeatFilter();

  private static LogLine line(Level level, Source source, String text, Optional<Throwable> cause) {
    return new LogLine(level, source, () -> text, cause, false);
  }

  private Decision info(String topic, String group, long nowNanos) {
    return filter.decide(
        topic, line(Level.INFO, new Source(group, "a", 1), "x", Optional.empty()), nowNanos);
  }

  private Decision warning(String topic, String group, String text, long nowNanos) {
    return filter.decide(
        topic, line(Level.WARNING, new Source(group, "a", 1), text, Optional.empty()), nowNanos);
  }

  private List<String> counts(long nowNanos) {
    return filter.drain(nowNanos, false).stream().map(count -> count.text().get()).toList();
  }

  private static List<String> others(int count) {
    return List.of(count + " more in other groups (listed at DEBUG), like: x");
  }

  @Test
  @DisplayName(
      "If many groups log the same line, the repeat filter writes the first group's line and just"
          + " counts the others")
  void otherGroups() {
    for (int group = 0; group < 1_000; group++) {
      assertEquals(group == 0 ? WRITE : COUNT_AS_OTHER_GROUP, info("t", "g" + group, group));
    }
    assertEquals(WRITE, info("another", "g1", 999));
    assertEquals(List.of(), counts(QUIET_NANOS));
    assertEquals(others(999), counts(QUIET_NANOS + 999));
    assertFalse(filter.isCounting());
    assertEquals(WRITE, info("t", "g1", QUIET_NANOS + 999));
  }

  @Test
  @DisplayName("The count of other groups advises the command for many groups, without a rank")
  void commandForManyGroups() {
    Member d = Member.of("d", "h:1");
    assertEquals("Run: " + new AdvisedCommands("g").ofManyGroups().add(d), adviceOfCount(2, 3, 1));
    assertEquals(
        "Run: " + new AdvisedCommands("g").ofManyGroups().add(d.withPriority(0)),
        adviceOfCount(0, 0));
  }

  @Test
  @DisplayName("The count of other groups advises no command that would let a witness lead")
  void witnessOfOneGroup() {
    String advice = adviceOfCount(1, 0, 1);

    assertTrue(advice.contains(" --group g0 ") && advice.contains("only group 'g0'"), advice);
    assertFalse(advice.contains("--groups"), advice);
  }

  /** Warns in one group for each priority, and returns the text that the count quotes. */
  private String adviceOfCount(int... priorities) {
    for (int group = 0; group < priorities.length; group++) {
      Member d = Member.of("d", "h:1").withPriority(priorities[group]);
      warning("t", "g" + group, "Run: " + new AdvisedCommands("g" + group).add(d), 0);
    }
    return filter.drain(0, true).getFirst().text().get().split("like: ", 2)[1];
  }

  @Test
  @DisplayName(
      "The repeat filter does not suppress an INFO line that the same group repeats, or that a"
          + " different member logs")
  void oneGroup() {
    assertEquals(WRITE, info("t", "g", 0));
    assertEquals(WRITE, info("t", "g", 1));
    assertEquals(
        WRITE,
        filter.decide("t", line(Level.INFO, new Source("h", "b", 1), "x", Optional.empty()), 2));
    assertEquals(List.of(), filter.drain(2, true));
  }

  @Test
  @DisplayName(
      "If other groups keep logging the same line, the repeat filter reports the number of"
          + " suppressed lines once a minute")
  void endless() {
    assertEquals(WRITE, info("t", "g", 0));
    assertEquals(COUNT_AS_OTHER_GROUP, info("t", "h", PERIOD_NANOS));
    assertEquals(others(1), counts(PERIOD_NANOS));
  }

  @Test
  @DisplayName(
      "The repeat filter detects duplicate log lines from different groups by topic rather than by"
          + " text")
  void topics() {
    assertEquals(WRITE, warning("no reply from b", "g", "for 900 ms", 0));
    assertEquals(COUNT_AS_OTHER_GROUP, warning("no reply from b", "h", "quite another text", 0));
    assertEquals(WRITE, warning("no reply from c", "h", "for 900 ms", 0));
  }

  @Test
  @DisplayName(
      "The repeat filter writes a recurring warning once, and then reports the number of"
          + " duplicates once a minute")
  void countsByTheMinute() {
    assertEquals(WRITE, warning("t", "g", "x", 0));
    assertEquals(COUNT_AS_REPEAT, warning("t", "g", "x", 1));
    assertEquals(COUNT_AS_REPEAT, warning("t", "g", "x", 2));
    assertEquals(List.of(), counts(PERIOD_NANOS - 1));
    assertTrue(filter.isCounting());
    assertEquals(List.of("x (and 2 more times since)"), counts(PERIOD_NANOS));
    assertFalse(filter.isCounting());
    assertEquals(COUNT_AS_REPEAT, warning("t", "g", "x", PERIOD_NANOS + 1));
    assertEquals(List.of("x (and 1 more times since)"), counts(2 * PERIOD_NANOS));
    assertEquals(WRITE, warning("t", "g", "x", 3 * PERIOD_NANOS));
  }

  @Test
  @DisplayName(
      "The repeat filter's limit on distinct warnings is reset after a minute, even if one warning"
          + " keeps recurring")
  void recurring() {
    for (int text = 0; text < MAX_WARNINGS; text++) {
      assertEquals(WRITE, warning("t", "g", "x" + text, 0));
    }
    assertEquals(COUNT_AS_REPEAT, warning("t", "g", "x0", 1));
    assertEquals(1, counts(PERIOD_NANOS).size());
    assertEquals(COUNT_AS_REPEAT, warning("t", "g", "x0", PERIOD_NANOS));
    assertEquals(WRITE, warning("t", "g", "new", PERIOD_NANOS));
  }

  @Test
  @DisplayName(
      "The repeat filter writes a warning even if another group has logged an INFO line with the"
          + " same topic")
  void levels() {
    assertEquals(WRITE, info("t", "g", 0));
    assertEquals(WRITE, warning("t", "h", "x", 1));
  }

  @Test
  @DisplayName(
      "If many groups log exceptions with the same topic, the repeat filter writes a few and counts"
          + " the rest")
  void exceptions() {
    int written = 0;
    for (int group = 0; group < 1_000; group++) {
      LogLine failed =
          line(
              Level.WARNING,
              new Source("g" + group, "a", group),
              "failure " + group,
              Optional.of(new Exception()));
      written += filter.decide("t", failed, 0) == WRITE ? 1 : 0;
    }
    assertEquals(MAX_WARNINGS, written);
    assertEquals(WRITE, warning("another", "g1", "failure 1", 0));
    assertEquals(
        List.of("group=g999 member=a term=999 failure 999 (and 990 more like it since)"),
        filter.drain(PERIOD_NANOS, false).stream().map(LogLine::format).toList());
  }

  @Test
  @DisplayName(
      "The repeat filter still limits warnings while many groups close, even though each close"
          + " flushes the duplicate counts")
  void whileManyClose() {
    int written = 0;
    for (int group = 0; group < 1_000; group++) {
      written += warning("t", "g" + group, "closes late", 0) == WRITE ? 1 : 0;
      assertTrue(filter.drain(0, true).size() <= 1);
    }
    assertEquals(MAX_WARNINGS, written);
  }

  @Test
  @DisplayName(
      "Once the repeat filter tracks its maximum number of topics, it does not suppress log lines"
          + " with a new topic")
  void bounded() {
    for (int topic = 0; topic < MAX_TOPICS; topic++) {
      assertEquals(WRITE, warning("t" + topic, "g", "x", 0));
    }
    assertEquals(WRITE, warning("one more", "g", "x", 0));
    assertEquals(WRITE, warning("one more", "g", "x", 0));
    assertEquals(WRITE, warning("one more", "h", "x", 0));
    assertEquals(COUNT_AS_REPEAT, warning("t0", "g", "x", 0));
    assertEquals(COUNT_AS_OTHER_GROUP, warning("t0", "h", "x", 0));
  }
}
