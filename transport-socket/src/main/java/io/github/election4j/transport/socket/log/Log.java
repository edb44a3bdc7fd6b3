/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.log;

import io.github.election4j.wire.PlainText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/**
 * Lines on their way to the system's log. A logger may block on a full pipe or a file, so no thread
 * that serves connections calls one: a thread that lives only while there are lines hands them on.
 * Lines that are too many are left out, and counted if an operator should have seen them.
 */
public final class Log {

  /** For the transports of this process: the log is the process's too. */
  public static final Log SHARED =
      new Log(
          System.getLogger("io.github.election4j.transport.socket"),
          oneThread(Thread.ofPlatform().daemon().name("election-socket-log").factory()));

  /**
   * The beginning of each line, as of those of the members: the same fields in the same order, and
   * dashes, since a connection may belong to nobody, and a transport knows of no term.
   */
  static final String HEAD = "group=- member=- term=- ";

  private static final int MAX_LINES = 256;

  /** Strangers cause as many as they like: these lines keep out none for an operator. */
  private static final int MAX_DEBUG_LINES = MAX_LINES / 2;

  /** So long details are dropped after the logger took none, since each would wake the thread. */
  private static final long UNWANTED_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private volatile long unwantedUntilNanos = System.nanoTime();
  private final Logger logger;
  private final Executor writer;
  private final AtomicInteger waiting = new AtomicInteger();
  private final LongAdder leftOut = new LongAdder();

  /** How many lines came with something that was thrown. */
  private final LongAdder faults = new LongAdder();

  public Log(Logger logger, Executor writer) {
    this.logger = logger;
    this.writer = writer;
  }

  /** The thread stays for a second: the end of a process can cause a line for each election. */
  static Executor oneThread(ThreadFactory threads) {
    return new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
  }

  public long faults() {
    return faults.sum();
  }

  /** Never throws: there may be no memory, and the thread that caught that goes on. */
  public void warning(String text, Throwable thrown) {
    faults.increment();
    try {
      add(Level.WARNING, () -> logger.log(Level.WARNING, HEAD + PlainText.line(text), thrown));
    } catch (OutOfMemoryError noMemory) {
      leftOut.increment();
    }
  }

  /** Leaves a line, whose text is put together by the thread that writes it. */
  public void add(Level level, String format, Object... values) {
    if (level == Level.DEBUG && System.nanoTime() - unwantedUntilNanos < 0) {
      return;
    }
    List<Object> all = List.of(values);
    add(
        level,
        () -> {
          if (logger.isLoggable(level)) {
            logger.log(level, HEAD + PlainText.line(format.formatted(all.toArray())));
          } else {
            unwantedUntilNanos = System.nanoTime() + UNWANTED_NANOS;
          }
        });
  }

  private void add(Level level, Runnable line) {
    boolean debug = level == Level.DEBUG;
    if (waiting.incrementAndGet() > (debug ? MAX_DEBUG_LINES : MAX_LINES)) {
      waiting.decrementAndGet();
      leftOut.add(debug ? 0 : 1);
      return;
    }
    try {
      writer.execute(() -> write(line));
    } catch (RuntimeException | Error noThread) {
      // It waits: the next line tries again to start the thread.
      return;
    }
  }

  private void write(Runnable line) {
    handOn(line);
    if (waiting.decrementAndGet() == 0) {
      long count = leftOut.sumThenReset();
      String text = HEAD + count + " lines were left out: the log was slow";
      if (count > 0) {
        handOn(() -> logger.log(Level.WARNING, () -> text));
      }
    }
  }

  private static void handOn(Runnable line) {
    try {
      line.run();
    } catch (RuntimeException | Error brokenLogger) {
      // Nobody is left to be told.
      return;
    }
  }
}
