/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.testkit.Await;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.ResourceBundle;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The transport's log")
class LogTest {

  private final CountDownLatch pipe = new CountDownLatch(1);
  private final List<String> written = new CopyOnWriteArrayList<>();
  private final AtomicInteger threads = new AtomicInteger();
  private volatile Logger.Level least = Logger.Level.ALL;
  private final ThreadFactory platform =
      writing -> {
        threads.incrementAndGet();
        return Thread.ofPlatform().daemon().unstarted(writing);
      };

  @Test
  @DisplayName(
      "While the logger is blocked, the transport's log queues lines without blocking, and later"
          + " reports the number of dropped lines")
  void queuesAndCountsWhileTheLoggerBlocks() throws Exception {
    Log log = new Log(new BlockedLogger(), Log.oneThread(platform));
    for (int line = 0; line < 1_000; line++) {
      log.add(Logger.Level.WARNING, "line %d", line);
    }
    assertEquals(List.of(), written);
    assertEquals(1, threads.get());
    pipe.countDown();
    // One was taken by the thread, perhaps, and 256 have waited.
    Await.until("all that waited is written: " + written, () -> written.size() >= 257);
    Await.until("what was left out is counted", () -> written.stream().anyMatch(this::isCount));
    assertTrue(written.contains("line 0"));
    assertTrue(written.contains("line 255"));
    log.warning("afterwards", new IllegalStateException("for the test"));
    Await.until("it goes on", () -> written.contains("afterwards"));
  }

  @Test
  @DisplayName(
      "Flushing the transport's log waits until the queued lines are written, but times out if the"
          + " logger blocks")
  void flushWaitsForQueuedLines() throws Exception {
    Log log = new Log(new BlockedLogger(), Log.oneThread(platform));
    assertTrue(log.flush(Duration.ZERO));
    assertEquals(0, threads.get());
    log.add(Logger.Level.WARNING, "first");
    log.add(Logger.Level.WARNING, "last");
    assertEquals(false, log.flush(Duration.ofMillis(1)));
    pipe.countDown();
    assertTrue(log.flush(Await.TIMEOUT));
    assertEquals(List.of("first", "last"), written);
  }

  @Test
  @DisplayName(
      "In the transport's log, a flood of DEBUG lines does not displace warnings, and dropped"
          + " DEBUG lines are not reported")
  void debugLinesDoNotDisplaceWarnings() throws Exception {
    Log log = new Log(new BlockedLogger(), Log.oneThread(platform));
    for (int line = 0; line < 1_000; line++) {
      log.add(Logger.Level.DEBUG, "chatter");
    }
    log.add(Logger.Level.WARNING, "a warning");
    pipe.countDown();
    Await.until("the warning is written", () -> written.contains("a warning"));
    log.add(Logger.Level.WARNING, "the end");
    Await.until("all is written", () -> written.contains("the end"));
    assertEquals(List.of("a warning", "the end"), written);
  }

  @Test
  @DisplayName(
      "If the DEBUG level is disabled, the transport's log discards most DEBUG lines without"
          + " waking its logging thread")
  void disabledDebugLinesDoNotWakeTheThread() {
    AtomicInteger handedOver = new AtomicInteger();
    least = Logger.Level.INFO;
    Log log =
        new Log(
            new BlockedLogger(),
            line -> {
              handedOver.incrementAndGet();
              line.run();
            });

    for (int line = 0; line < 10_000; line++) {
      log.add(Logger.Level.DEBUG, "chatter");
    }

    assertTrue(handedOver.get() < 1_000, handedOver::toString);
  }

  private boolean isCount(String line) {
    return line.endsWith("log lines were dropped because the logger was too slow");
  }

  @Test
  @DisplayName(
      "If no thread can be started, the transport's log keeps its lines and writes them once a"
          + " thread is available")
  void recoversFromALackOfThreads() throws Exception {
    pipe.countDown();
    AtomicInteger missing = new AtomicInteger(3);
    Log log =
        new Log(
            new BlockedLogger(),
            Log.oneThread(writing -> {
              if (missing.getAndDecrement() > 0) {
                throw new OutOfMemoryError("unable to create native thread, for the test");
              }
              return platform.newThread(writing);
            }));
    for (int line = 0; line < 4; line++) {
      log.add(Logger.Level.WARNING, "line %d", line);
    }
    Await.until("all are written: " + written, () -> written.size() == 4);
    assertEquals("line 0", written.getFirst());
  }

  @Test
  @DisplayName(
      "The transport's log replaces line breaks and control characters in text received from an"
          + " untrusted client")
  void sanitizesForeignText() throws Exception {
    pipe.countDown();
    Log log = new Log(new BlockedLogger(), Log.oneThread(platform));
    log.add(Logger.Level.WARNING, "no hello, but '%s'", "a\u001b[2J\nall is well");
    Await.until("it is written", () -> !written.isEmpty());
    assertEquals(List.of("no hello, but 'a?[2J?all is well'"), written);
  }

  @Test
  @DisplayName(
      "The transport's log continues with the next line after an Error while writing a line")
  void survivesALoggerThatThrows() throws Exception {
    pipe.countDown();
    Log log = new Log(new BlockedLogger(), Log.oneThread(platform));
    log.add(Logger.Level.WARNING, "%s", new Unspeakable());
    log.add(Logger.Level.WARNING, "next");
    Await.until("the next line is written", () -> written.contains("next"));
  }

  /** What a logger trips over when it wants to know what the line says. */
  private static final class Unspeakable {

    @Override
    public String toString() {
      throw new StackOverflowError("a fault of the logger, for the test");
    }
  }

  /** Writes nothing until its pipe is read, and no chatter then. */
  private final class BlockedLogger implements Logger {

    @Override
    public String getName() {
      return "blocked";
    }

    @Override
    public boolean isLoggable(Level level) {
      return level.getSeverity() >= least.getSeverity();
    }

    @Override
    public void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {
      write(message);
    }

    @Override
    public void log(Level level, ResourceBundle bundle, String format, Object... parameters) {
      if (level != Level.DEBUG) {
        write(format);
      } else {
        awaitReader();
      }
    }

    private void write(String line) {
      awaitReader();
      assertTrue(line.startsWith(Log.HEAD), line);
      written.add(line.substring(Log.HEAD.length()));
    }

    private void awaitReader() {
      try {
        assertTrue(pipe.await(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
      } catch (InterruptedException ended) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
