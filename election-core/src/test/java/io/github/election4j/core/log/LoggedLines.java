/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.log;

import io.github.election4j.internal.log.Loggers;
import io.github.election4j.testkit.Await;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The texts that one {@link MemberLog} writes. Give the member an id that no other test uses,
 * because the log only counts a line that repeats the line of another group.
 */
public final class LoggedLines {

  /** A logger without a strong reference can be collected, and then loses its level. */
  private static final Logger CORE = coreLogger();

  private final Queue<String> lines = new ConcurrentLinkedQueue<>();

  public LoggedLines(MemberLog log) {
    enableWarnings();
    log.setWording(
        line -> {
          lines.add(line);
          return line;
        });
  }

  /**
   * Makes the log format each warning, without printing it. At a higher level, only the {@link
   * RepeatFilter} would format a warning, and only until other tests have used up its topics.
   */
  private static void enableWarnings() {
    if (!CORE.isLoggable(Level.WARNING)) {
      for (Handler console : Logger.getLogger("").getHandlers()) {
        console.setLevel(Level.SEVERE);
      }
      CORE.setLevel(Level.WARNING);
    }
  }

  /**
   * Makes the log format each line at INFO, without printing it, until {@link #restoreLevel}. The
   * log caches the logger's level, and would drop such lines until it has written another line.
   */
  public static void enableInfo() {
    CORE.setLevel(Level.INFO);
    CORE.setFilter(line -> false);
    MemberLog.withoutMember().unfoldedWarning("The level has changed.");
    MemberLog.flush(Await.TIMEOUT);
  }

  /** Undoes {@link #enableInfo}. */
  public static void restoreLevel() {
    MemberLog.flush(Await.TIMEOUT);
    CORE.setLevel(null);
    CORE.setFilter(null);
  }

  /** Returns the core's logger. Its level decides which lines are written, and so recorded. */
  public static Logger coreLogger() {
    // The tests run inside the core's module, which does not require java.logging.
    LoggedLines.class
        .getModule()
        .addReads(ModuleLayer.boot().findModule("java.logging").orElseThrow());
    return Logger.getLogger(Loggers.CORE);
  }

  /** Returns the different lines so far that contain {@code text}. */
  public List<String> with(String text) {
    MemberLog.flush(Await.TIMEOUT);
    return lines.stream().filter(line -> line.contains(text)).distinct().toList();
  }

  @Override
  public String toString() {
    return lines.toString();
  }
}
