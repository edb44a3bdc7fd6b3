/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.log;

import static java.util.Objects.requireNonNull;

import io.github.election4j.internal.log.Loggers;
import io.github.election4j.internal.log.SharedThreads;
import io.github.election4j.wire.PlainText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;

/**
 * Queues lines for the system logger. A logger may block on a full pipe or a slow disk, so the
 * event loop never calls one. A thread of the log does, and ends when it is idle. When the queue is
 * full, lines are dropped, and counted unless they are debug lines.
 */
public final class Log {

  /**
   * The log of all transports in this JVM. It gets its executor with the first line, because a
   * native image may initialize this class when it is built.
   */
  public static final Log SHARED = new Log(Optional.empty(), Optional.empty());

  /**
   * The prefix of each line. It has the fields of a member's lines, so that one pattern parses
   * both. They are empty, because a connection belongs to no single member or term.
   */
  static final String HEAD = "group=- member=- term=- ";

  private static final int MAX_LINES = 256;

  /** Any client can cause debug lines, so they may fill only half of the queue. */
  private static final int MAX_DEBUG_LINES = MAX_LINES / 2;

  /**
   * After the logger has rejected a debug line, further ones are dropped for this long without
   * waking the thread.
   */
  private static final long DEBUG_MUTE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private volatile OptionalLong debugMutedUntilNanos = OptionalLong.empty();
  private final Optional<Logger> logger;
  private final AtomicReference<Optional<Executor>> writer;
  private final AtomicInteger waiting = new AtomicInteger();
  private final LongAdder dropped = new LongAdder();

  /** The number of warnings that had an exception. */
  private final LongAdder faults = new LongAdder();

  public Log(Logger logger, Executor writer) {
    this(Optional.of(logger), Optional.of(writer));
  }

  private Log(Optional<Logger> logger, Optional<Executor> writer) {
    this.logger = logger;
    this.writer = new AtomicReference<>(writer);
  }

  private Logger logger() {
    return logger.orElseGet(() -> Loggers.get(Loggers.SOCKET));
  }

  /** The loser of a race drops its executor, which has no thread yet. */
  private Executor writer() {
    Optional<Executor> known = requireNonNull(writer.get());
    if (known.isEmpty()) {
      writer.compareAndSet(known, Optional.of(oneThread(Log::newThread)));
    }
    return requireNonNull(writer.get()).orElseThrow();
  }

  private static Thread newThread(Runnable body) {
    return SharedThreads.unstarted(Thread.ofPlatform().daemon().name("election-socket-log"), body);
  }

  /** The thread lingers for a second, because the death of a peer can cause a line per election. */
  static Executor oneThread(ThreadFactory threads) {
    return new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
  }

  public long faults() {
    return faults.sum();
  }

  /**
   * Logs an unexpected exception. Never throws, because the caller may be handling a lack of
   * memory.
   */
  public void warning(String text, Throwable thrown) {
    faults.increment();
    try {
      add(Level.WARNING, () -> logger().log(Level.WARNING, HEAD + PlainText.line(text), thrown));
    } catch (OutOfMemoryError noMemory) {
      dropped.increment();
    }
  }

  /** Queues a line. It is formatted later, on the thread of the log. */
  public void add(Level level, String format, Object... values) {
    OptionalLong muted = debugMutedUntilNanos;
    if (level == Level.DEBUG && muted.isPresent() && System.nanoTime() - muted.getAsLong() < 0) {
      return;
    }
    List<Object> all = List.of(values);
    add(
        level,
        () -> {
          if (logger().isLoggable(level)) {
            logger().log(level, HEAD + PlainText.line(format.formatted(all.toArray())));
          } else {
            debugMutedUntilNanos = OptionalLong.of(System.nanoTime() + DEBUG_MUTE_NANOS);
          }
        });
  }

  /** Waits until the queued lines are written. Returns false if they are not written in time. */
  public boolean flush(Duration timeout) throws InterruptedException {
    if (waiting.get() == 0) {
      return true;
    }
    CountDownLatch written = new CountDownLatch(1);
    try {
      writer().execute(written::countDown);
    } catch (RuntimeException | Error noThread) {
      return false;
    }
    return written.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void add(Level level, Runnable line) {
    boolean debug = level == Level.DEBUG;
    if (waiting.incrementAndGet() > (debug ? MAX_DEBUG_LINES : MAX_LINES)) {
      waiting.decrementAndGet();
      dropped.add(debug ? 0 : 1);
      return;
    }
    try {
      writer().execute(() -> write(line));
    } catch (RuntimeException | Error noThread) {
      // The line stays queued, and the next one tries again to start the thread.
      return;
    }
  }

  private void write(Runnable line) {
    writeSafely(line);
    if (waiting.decrementAndGet() == 0) {
      long count = dropped.sumThenReset();
      String text = HEAD + count + " log lines were dropped because the logger was too slow";
      if (count > 0) {
        writeSafely(() -> logger().log(Level.WARNING, () -> text));
      }
    }
  }

  private static void writeSafely(Runnable line) {
    try {
      line.run();
    } catch (RuntimeException | Error brokenLogger) {
      // There is no other place to report this.
      return;
    }
  }
}
