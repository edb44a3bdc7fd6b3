/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.log;

import io.github.election4j.internal.log.SharedThreads;
import io.github.election4j.wire.PlainText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * A bounded queue of lines, and the thread that passes them to the logger. A logger may block for
 * ever, for example on a full pipe. So only this thread calls it, and adding a line neither waits
 * nor takes a lock. Lines that do not fit are counted, and the count is written when the logger
 * takes lines again.
 *
 * <p>The thread is a daemon. It starts with the first line and ends after {@link #IDLE_SECONDS}
 * without one, so that no thread remains after the elections are closed.
 */
final class LogQueue {

  static final int MAX_LINES = 1_024;

  /** Debug lines may fill only half of the queue, so that they cannot displace a warning. */
  static final int MAX_DEBUG_LINES = MAX_LINES / 2;

  private static final long IDLE_SECONDS = 10;

  /** How long the logger's level is cached, because checking it wakes the log thread. */
  static final long LEVEL_CACHE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Supplier<Logger> loggers;
  private final Supplier<Logger> eventLoggers;

  /** A {@link LinkedTransferQueue}, because adding to it takes no lock. */
  private final BlockingQueue<Runnable> lines = new LinkedTransferQueue<>();

  private final AtomicLong dropped = new AtomicLong();

  /** Counted apart, because lines are queued before the logger's level is known. */
  private final AtomicLong droppedDebug = new AtomicLong();

  /** The number of lines queued. A flush returns at once if {@code flushed} has reached it. */
  private final AtomicLong added = new AtomicLong();

  private volatile long flushed;
  private volatile long flushedWithCounts;

  private final AtomicBoolean alive = new AtomicBoolean();

  /**
   * The lowest severity that the logger accepted when it was last checked, at {@code
   * levelCheckedNanos}.
   */
  private volatile int minSeverity = Level.ALL.getSeverity();

  private volatile long levelCheckedNanos;

  private final RepeatFilter repeats = new RepeatFilter();

  LogQueue(Supplier<Logger> loggers) {
    this(loggers, loggers);
  }

  LogQueue(Supplier<Logger> loggers, Supplier<Logger> eventLoggers) {
    this.loggers = loggers;
    this.eventLoggers = eventLoggers;
  }

  private Logger loggerOf(LogLine line) {
    return (line.repeatsEvent() ? eventLoggers : loggers).get();
  }

  /** Queues the line unless the {@link RepeatFilter} counts it. Another group's goes to DEBUG. */
  void addOrCount(String topic, LogLine line) {
    if (isUnwanted(line.level())) {
      return;
    }
    RepeatFilter.Decision decision = repeats.decide(topic, line, System.nanoTime());
    if (decision == RepeatFilter.Decision.WRITE) {
      add(line);
      return;
    }
    // The next flush must write the count, and so must the thread, even if it has ended.
    added.incrementAndGet();
    startThread();
    if (decision == RepeatFilter.Decision.COUNT_AS_OTHER_GROUP) {
      add(line.atDebug());
    }
  }

  private boolean isUnwanted(Level level) {
    return level.getSeverity() < minSeverity
        && (System.nanoTime() - levelCheckedNanos < LEVEL_CACHE_NANOS || !lines.isEmpty());
  }

  /** Queues a line, or counts it as dropped. Never blocks. */
  void add(LogLine line) {
    if (isUnwanted(line.level())) {
      return;
    }
    boolean debug = line.level().getSeverity() < Level.INFO.getSeverity();
    if (lines.size() < (debug ? MAX_DEBUG_LINES : MAX_LINES)) {
      enqueue(() -> write(line));
      added.incrementAndGet();
    } else {
      (debug ? droppedDebug : dropped).incrementAndGet();
    }
  }

  /** Waits until all queued lines are written. Returns false on a timeout or an interrupt. */
  boolean flush(Duration timeout) {
    return flush(timeout, true);
  }

  boolean flush(Duration timeout, boolean withCounts) {
    long earlier = added.get();
    if ((withCounts ? flushedWithCounts : flushed) >= earlier) {
      return true;
    }
    CountDownLatch written = new CountDownLatch(1);
    enqueue(() -> {
      try {
        // The process may exit once the latch opens, so write the pending counts first.
        writeCounts(withCounts);
      } finally {
        if (withCounts) {
          flushedWithCounts = earlier;
        }
        flushed = earlier;
        written.countDown();
      }
    });
    try {
      return written.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void enqueue(Runnable line) {
    lines.add(line);
    startThread();
  }

  private void startThread() {
    if (alive.get() || !alive.compareAndSet(false, true)) {
      return;
    }
    boolean started = false;
    try {
      SharedThreads.unstarted(Thread.ofPlatform().daemon().name("election-log"), this::run).start();
      started = true;
    } finally {
      if (!started) {
        // No thread could be started. The next line tries again.
        alive.set(false);
      }
    }
  }

  private void run() {
    try {
      do {
        writeUntilIdle();
        alive.set(false);
        // A line queued just before alive was cleared started no thread, so check again.
      } while ((!lines.isEmpty() || repeats.isCounting()) && alive.compareAndSet(false, true));
    } catch (Throwable noMemory) {
      // Even polling allocates. This thread ends, and the next line starts another.
      dropped.incrementAndGet();
      alive.set(false);
    }
  }

  private void writeUntilIdle() throws InterruptedException {
    while (true) {
      // A logger may have left an interrupt behind, which would end each wait at once.
      Thread.interrupted();
      boolean counting = repeats.isCounting();
      Runnable next = lines.poll(counting ? 1 : IDLE_SECONDS, TimeUnit.SECONDS);
      if (next == null && !counting) {
        return;
      }
      try {
        if (next != null) {
          next.run();
        }
        writeCounts(false);
      } catch (Throwable failure) {
        // There is nowhere to report this; the next line may be written.
        dropped.incrementAndGet();
      }
    }
  }

  private void write(LogLine line) {
    Logger logger = loggers.get();
    levelCheckedNanos = System.nanoTime();
    Level least = logger.isLoggable(Level.INFO) ? Level.INFO : Level.WARNING;
    minSeverity = (logger.isLoggable(Level.DEBUG) ? Level.DEBUG : least).getSeverity();
    writeDroppedCount(logger);
    writeIfEnabled(line);
  }

  /** Never throws: that would drop the caller's line, and its count would then drop the next. */
  private void writeDroppedCount(Logger logger) {
    long lostDebug = droppedDebug.getAndSet(0);
    long lost = dropped.getAndSet(0) + (minSeverity < Level.INFO.getSeverity() ? lostDebug : 0);
    if (lost == 0) {
      return;
    }
    try {
      // Not %d, which needs the JDK's locale classes: a full heap may have left them unusable.
      logger.log(
          Level.WARNING,
          "group=- member=- term=- %s log lines were dropped, because the log output was too slow or blocked. Election.jobs() lists any unfinished runs of scheduled jobs."
              .formatted(lost));
    } catch (Throwable notWritten) {
      dropped.addAndGet(lost);
    }
  }

  private void writeIfEnabled(LogLine line) {
    Logger logger = loggerOf(line);
    if (!logger.isLoggable(line.level())) {
      return;
    }
    // Names and reasons from peers may contain line breaks, which could forge log lines.
    String text = PlainText.line(line.format());
    // No lambda here, because the JDK's default format prints the name of the calling method.
    if (line.cause().isPresent()) {
      logger.log(line.level(), text, line.cause().get());
    } else {
      logger.log(line.level(), text);
    }
  }

  private void writeCounts(boolean all) {
    for (LogLine count : repeats.drain(System.nanoTime(), all)) {
      writeIfEnabled(count);
    }
  }
}
