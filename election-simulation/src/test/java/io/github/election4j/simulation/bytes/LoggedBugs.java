/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.transport.socket.log.Log;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Finds the unchecked exceptions that the real code logs and survives, and keeps its other lines
 * off the console. The logs belong to the JVM, so it cannot tell concurrent runs apart.
 */
public final class LoggedBugs extends Handler implements AutoCloseable {

  /** Kept, because the JDK forgets the settings of a logger that nobody holds. */
  private static final Logger LIBRARY = Logger.getLogger("io.github.election4j");

  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(10);

  private final Queue<Throwable> thrown = new ConcurrentLinkedQueue<>();
  private final long transportFaultsBefore = Log.SHARED.faults();

  private LoggedBugs() {}

  public static LoggedBugs watch() {
    // A line that an earlier run has left in the queue must not count against this run.
    MemberLog.flush(FLUSH_TIMEOUT);
    LoggedBugs bugs = new LoggedBugs();
    LIBRARY.setUseParentHandlers(false);
    LIBRARY.setLevel(Level.WARNING);
    LIBRARY.addHandler(bugs);
    return bugs;
  }

  /** Waits for the core's log. The transport counts its own, because its log cannot be flushed. */
  public void requireNone() {
    MemberLog.flush(FLUSH_TIMEOUT);
    Throwable first = thrown.peek();
    if (first != null) {
      throw new Violation(Invariant.NODE_FAILS_FOR_A_REASON, "the log has " + first, first);
    }
    if (Log.SHARED.faults() != transportFaultsBefore) {
      throw new Violation(
          Invariant.NODE_FAILS_FOR_A_REASON, "the transport has logged an exception");
    }
  }

  @Override
  public void publish(LogRecord line) {
    if (line.getThrown() instanceof RuntimeException || line.getThrown() instanceof Error) {
      thrown.add(line.getThrown());
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    LIBRARY.removeHandler(this);
  }
}
