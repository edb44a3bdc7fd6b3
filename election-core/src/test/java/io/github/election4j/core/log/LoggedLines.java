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
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The texts that one {@link MemberLog} writes. Give the member an id that no other test uses,
 * because the lines are selected by that id, and the {@link RepeatFilter} only counts a repetition.
 */
public final class LoggedLines {

  /** A logger without a strong reference can be collected, and then loses its level. */
  private static final Logger CORE = coreLogger();

  private final Queue<String> lines = new ConcurrentLinkedQueue<>();

  public LoggedLines(MemberLog log) {
    enableWarnings();
    Recorder.attach(log.member(), lines);
  }

  /** Adds the text of each line of one member to a queue, without the line's prefix. */
  private static final class Recorder extends Handler {

    private final Pattern line;
    private final Queue<String> texts;

    private Recorder(String member, Queue<String> texts) {
      line = Pattern.compile("group=\\S+ member=" + Pattern.quote(member) + " term=\\S+ (.*)");
      this.texts = texts;
    }

    /** Lets the JVM verify {@link LoggedLines} before {@link #coreLogger} has read the module. */
    static void attach(String member, Queue<String> texts) {
      CORE.addHandler(new Recorder(member, texts));
    }

    @Override
    public void publish(LogRecord record) {
      Matcher own = line.matcher(record.getMessage());
      if (own.matches()) {
        texts.add(own.group(1));
      }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }

  /** Makes the log write each warning, without printing it. */
  private static void enableWarnings() {
    if (!CORE.isLoggable(Level.WARNING)) {
      for (Handler console : Logger.getLogger("").getHandlers()) {
        console.setLevel(Level.SEVERE);
      }
      CORE.setLevel(Level.WARNING);
    }
  }

  /**
   * Makes the log write each line at INFO, until {@link #restoreLevel}. The log caches the logger's
   * level, and would drop such lines until it has written another line.
   */
  public static void enableInfo() {
    CORE.setLevel(Level.INFO);
    MemberLog.withoutMember().unfoldedWarning("The level has changed.");
    MemberLog.flush(Await.TIMEOUT);
  }

  /** Undoes {@link #enableInfo}. */
  public static void restoreLevel() {
    MemberLog.flush(Await.TIMEOUT);
    CORE.setLevel(null);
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
