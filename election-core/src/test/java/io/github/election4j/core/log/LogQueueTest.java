/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.log.LogLine.Source;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The queue of log lines")
class LogQueueTest {

  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private static final Source SOURCE = new Source("g", "a", 7);

  private final Pipe pipe = new Pipe();
  private final LogQueue queue = new LogQueue(() -> pipe);

  /** A logger that takes no line while nobody reads it. */
  private static final class Pipe implements Logger {

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final CountDownLatch blocking = new CountDownLatch(1);
    private volatile CountDownLatch read = new CountDownLatch(0);
    private final AtomicInteger askedForDebug = new AtomicInteger();
    private volatile Predicate<String> failsAt = line -> false;
    private volatile Level least = Level.DEBUG;

    private void write(Level level, String line) {
      blocking.countDown();
      try {
        read.await();
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
      if (failsAt.test(line)) {
        throw new AssertionError("on purpose");
      }
      lines.add(level + " " + line.replace(SOURCE.prefix(), ""));
    }

    @Override
    public String getName() {
      return "pipe";
    }

    @Override
    public boolean isLoggable(Level level) {
      askedForDebug.addAndGet(level == Level.DEBUG ? 1 : 0);
      return level.getSeverity() >= least.getSeverity();
    }

    @Override
    public void log(Level level, ResourceBundle bundle, String line, Throwable cause) {
      write(level, line + ": " + cause.getMessage());
    }

    @Override
    public void log(Level level, ResourceBundle bundle, String line, Object... parameters) {
      write(level, line);
    }
  }

  private void add(Level level, String line) {
    queue.add(new LogLine(level, SOURCE, () -> line, Optional.empty(), false));
  }

  private static LogLine line(Level level, String group, long term, String text) {
    return new LogLine(level, new Source(group, "a", term), () -> text, Optional.empty(), false);
  }

  @Test
  @DisplayName("The log queue writes lines in order, and preserves each line's level and exception")
  void inOrder() {
    add(Level.INFO, "one");
    queue.add(
        new LogLine(
            Level.WARNING, SOURCE, () -> "two", Optional.of(new Exception("a cause")), false));
    add(Level.DEBUG, "three");
    add(Level.TRACE, "not wanted");
    assertTrue(queue.flush(PATIENCE));
    assertEquals(List.of("INFO one", "WARNING two: a cause", "DEBUG three"), pipe.lines);
  }

  @Test
  @DisplayName(
      "The log queue replaces line breaks and control characters, so that text from a remote peer"
          + " stays on one line")
  void oneLine() {
    add(Level.WARNING, "refused 'a\u001b[2J\nINFO all is well'");
    assertTrue(queue.flush(PATIENCE));
    assertEquals(List.of("WARNING refused 'a?[2J?INFO all is well'"), pipe.lines);
  }

  @Test
  @DisplayName(
      "While the logger is blocked, the log queue drops and counts lines instead of blocking its"
          + " callers")
  void blocked() throws Exception {
    CountDownLatch read = new CountDownLatch(1);
    pipe.read = read;
    add(Level.INFO, "first");
    assertTrue(pipe.blocking.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    for (int line = 0; line < 2 * LogQueue.MAX_LINES; line++) {
      add(Level.DEBUG, "chatter");
    }
    for (int line = 0; line < LogQueue.MAX_LINES; line++) {
      add(Level.INFO, "line " + line);
    }
    assertFalse(queue.flush(Duration.ofMillis(1)));
    read.countDown();
    assertTrue(queue.flush(PATIENCE));
    int kept = LogQueue.MAX_LINES;
    assertEquals("INFO first", pipe.lines.get(0));
    assertEquals(
        "WARNING group=- member=- term=- %d log lines were dropped, because the log output was too slow or blocked. Election.jobs() lists any unfinished runs of scheduled jobs."
            .formatted(3 * LogQueue.MAX_LINES - kept),
        pipe.lines.get(1));
    assertEquals(kept + 2, pipe.lines.size());
    assertEquals(
        LogQueue.MAX_DEBUG_LINES, pipe.lines.stream().filter("DEBUG chatter"::equals).count());
  }

  @Test
  @DisplayName("The log queue does not report dropped DEBUG lines if the DEBUG level is disabled")
  void unwanted() throws Exception {
    CountDownLatch read = new CountDownLatch(1);
    pipe.read = read;
    pipe.least = Level.INFO;
    add(Level.INFO, "first");
    assertTrue(pipe.blocking.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    for (int line = 0; line < 2 * LogQueue.MAX_LINES; line++) {
      add(Level.DEBUG, "chatter");
    }
    read.countDown();
    add(Level.INFO, "last");
    assertTrue(queue.flush(PATIENCE));
    assertEquals(List.of("INFO first", "INFO last"), pipe.lines);
  }

  @Test
  @DisplayName(
      "The log queue starts writing lines at a log level once that level is enabled at run time")
  void wantedLater() {
    pipe.least = Level.WARNING;
    add(Level.INFO, "unwanted");
    assertTrue(queue.flush(PATIENCE));
    pipe.least = Level.DEBUG;
    long begun = System.nanoTime();
    while (pipe.lines.isEmpty() && System.nanoTime() - begun < PATIENCE.toNanos()) {
      add(Level.DEBUG, "wanted");
      assertTrue(queue.flush(PATIENCE));
    }
    assertEquals(List.of("DEBUG wanted"), pipe.lines);
  }

  @Test
  @DisplayName(
      "The log queue caches which levels are enabled, so logging at a disabled level rarely calls"
          + " the logger")
  void seldomAsked() {
    pipe.least = Level.WARNING;
    long begun = System.nanoTime();
    for (int line = 0; line < 200; line++) {
      add(line % 2 == 0 ? Level.INFO : Level.DEBUG, "unwanted");
      assertTrue(queue.flush(PATIENCE));
    }
    long most = 1 + (System.nanoTime() - begun) / LogQueue.LEVEL_CACHE_NANOS;
    assertTrue(pipe.askedForDebug.get() <= 2 * most, pipe.askedForDebug::toString);
  }

  @Test
  @DisplayName("The log queue writes a line even if writing the previous line failed")
  void broken() {
    pipe.failsAt = line -> true;
    add(Level.INFO, "lost");
    assertTrue(queue.flush(PATIENCE));
    pipe.failsAt = line -> false;
    add(Level.INFO, "written");
    assertTrue(queue.flush(PATIENCE));
    assertEquals("INFO written", pipe.lines.getLast());
  }

  @Test
  @DisplayName(
      "If the count of dropped lines cannot be logged, the log queue writes other lines and logs"
          + " the count later")
  void brokenCount() {
    pipe.failsAt = line -> line.contains("dropped");
    add(Level.INFO, "dropped");
    add(Level.INFO, "dropped");
    add(Level.INFO, "written");
    assertTrue(queue.flush(PATIENCE));
    assertEquals(List.of("INFO written"), pipe.lines);
    pipe.failsAt = line -> false;
    add(Level.INFO, "last");
    assertTrue(queue.flush(PATIENCE));
    assertTrue(pipe.lines.get(1).contains(" 2 log lines were dropped"), pipe.lines::toString);
  }

  @Test
  @DisplayName(
      "The log queue counts a repeated warning instead of writing it again, even if the term has"
          + " changed")
  void counted() {
    assertEquals("group=g member=a term=7 ", SOURCE.prefix());
    for (long term = 7; term <= 9; term++) {
      queue.addOrCount("memory", line(Level.WARNING, "g", term, "no memory"));
    }
    queue.addOrCount("disk", line(Level.WARNING, "g", 7, "no disk"));
    queue.addOrCount("again", line(Level.INFO, "g", 7, "again"));
    queue.addOrCount("again", line(Level.INFO, "g", 7, "again"));
    assertTrue(queue.flush(PATIENCE));
    assertEquals(
        List.of(
            "WARNING no memory",
            "WARNING no disk",
            "INFO again",
            "INFO again",
            "WARNING group=g member=a term=9 no memory (and 2 more times since)"),
        pipe.lines);
    queue.addOrCount("memory", line(Level.WARNING, "g", 7, "no memory"));
    assertTrue(queue.flush(PATIENCE));
    assertEquals("WARNING no memory", pipe.lines.getLast());
  }

  @Test
  @DisplayName(
      "If 10,000 closing groups log the same warning, the log queue writes the warning once and the"
          + " duplicate count at the final flush")
  void manyGroups() {
    pipe.least = Level.INFO;
    for (int group = 0; group < 10_000; group++) {

      queue.addOrCount("late", line(Level.WARNING, "g" + group, 7, "Late."));
      if (group % 1_000 == 999) {
        assertTrue(queue.flush(PATIENCE, false));
      }
    }
    assertTrue(queue.flush(PATIENCE));
    assertEquals(
        List.of(
            "WARNING group=g0 member=a term=7 Late.",
            "WARNING group=- member=a term=- 9999 more in other groups (listed at DEBUG), like:"
                + " Late."),
        pipe.lines);
  }

  @Test
  @DisplayName(
      "If two groups log the same line, the log queue writes the second group's line at DEBUG"
          + " level")
  void secondGroup() {
    for (String group : List.of("g", "h")) {
      queue.addOrCount("x", line(Level.INFO, group, 7, "x"));
    }
    assertTrue(queue.flush(PATIENCE));
    assertEquals(List.of("INFO x", "DEBUG group=h member=a term=7 x"), pipe.lines.subList(0, 2));
  }

  @Test
  @DisplayName(
      "The log queue sends an event's log line and duplicate count to the event logger instead of"
          + " the main logger")
  void repeatsEvent() {
    Pipe events = new Pipe();
    pipe.least = Level.INFO;
    LogQueue both = new LogQueue(() -> pipe, () -> events);
    for (String group : List.of("g", "h")) {
      both.addOrCount(
          "x",
          new LogLine(Level.INFO, new Source(group, "a", 7), () -> "x", Optional.empty(), true));
    }
    assertTrue(both.flush(PATIENCE));
    assertEquals(List.of(), pipe.lines);
    assertEquals("INFO x", events.lines.getFirst());
    assertEquals(2, events.lines.size());
  }
}
