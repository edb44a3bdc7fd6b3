/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.log;

import io.github.election4j.wire.PlainText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The log of one member of one group: INFO for a change of leader and for a recovery, WARNING for
 * problems that an operator must see, DEBUG for details. Each line begins with group, member and
 * term: {@code group=web member=a term=7 This member no longer leads: it hands over.} An unknown
 * value is a dash. A line that another group has just logged goes to DEBUG and is counted, unless
 * it has an exception; see {@link GroupFilter}.
 *
 * <p>Thread-safe. No method except {@link #flush} blocks, because a dedicated thread writes the
 * lines; see {@link LogQueue}.
 */
public final class MemberLog {

  private static final LogQueue QUEUE =
      new LogQueue(
          () -> System.getLogger("io.github.election4j.core"),
          () -> System.getLogger("io.github.election4j.core.events"));

  /** Whether the current thread's lines are discarded. See {@link #passOnSilence}. */
  private static final ThreadLocal<Boolean> SILENT = new ThreadLocal<>();

  private static final String UNKNOWN = "-";
  private static final long NO_TERM = -1;

  private final String group;
  private final String member;
  private final LongSupplier term;

  /** The log of a running member. {@code term} is read for each line. */
  public MemberLog(String group, String member, LongSupplier term) {
    this.group = group;
    this.member = member;
    this.term = term;
  }

  /** The log of a member that has not started, and has no term yet. */
  public static MemberLog beforeStart(String group, String member) {
    return new MemberLog(group, member, () -> NO_TERM);
  }

  /** The log for events whose group and member are unknown. */
  public static MemberLog withoutMember() {
    return beforeStart(UNKNOWN, UNKNOWN);
  }

  /** Returns a log whose lines show {@code pastTerm} instead of the current term. */
  public MemberLog inTerm(long pastTerm) {
    return new MemberLog(group, member, () -> pastTerm);
  }

  /**
   * Silences the calling thread and all threads that it starts, so that the rehearsal logs nothing.
   */
  public static void silenceCurrentThread() {
    SILENT.set(true);
  }

  /**
   * The body for a new thread, which is silent if the calling thread is. An inheritable thread
   * local would not reach shared threads, because they inherit none.
   */
  public static Runnable passOnSilence(Runnable body) {
    if (!Boolean.TRUE.equals(SILENT.get())) {
      return body;
    }
    return () -> {
      silenceCurrentThread();
      body.run();
    };
  }

  /**
   * Waits until all queued lines and all counts of suppressed lines are written. Returns false on a
   * timeout or an interrupt.
   */
  public static boolean flush(Duration timeout) {
    // The rehearsal closes its own last election, while the real ones still add to the counts.
    return QUEUE.flush(timeout, !Boolean.TRUE.equals(SILENT.get()));
  }

  /** As {@link #flush}, but the counts go on, because other elections may still add to them. */
  public static boolean flushLines(Duration timeout) {
    return QUEUE.flush(timeout, false);
  }

  public String member() {
    return member;
  }

  public void info(String line) {
    info(GroupFilter.topicOf(line), line);
  }

  /** Logs at INFO. Lines of other groups with the same {@code topic} are counted with this one. */
  public void info(String topic, String line) {
    info(topic, () -> line);
  }

  /**
   * As {@link #info(String, String)}. The log thread calls {@code line}, and only if INFO is
   * enabled.
   */
  public void info(String topic, Supplier<String> line) {
    addOrCount(Level.INFO, topic, line, false);
  }

  /**
   * Logs at INFO what an event says, too. The line goes to the child logger {@code events}, which a
   * program that prints the events can switch off.
   */
  public void event(String topic, String line) {
    addOrCount(Level.INFO, topic, () -> line, true);
  }

  /** The topic of a warning is its first clause, because the causes after it vary by group. */
  public void warning(String line) {
    warning(GroupFilter.topicOf(GroupFilter.firstClause(line)), line);
  }

  /** As {@link #info(String, String)}, at WARNING. */
  public void warning(String topic, String line) {
    addOrCount(Level.WARNING, topic, () -> line, false);
  }

  public void warning(String line, Throwable cause) {
    add(Level.WARNING, () -> line, Optional.of(cause));
  }

  /** Logs a warning from a catch block that must go on. Never throws, even without memory. */
  public void tryWarning(String line, Throwable cause) {
    try {
      warning(line, cause);
    } catch (Throwable noMemory) {
      // The line is dropped.
      return;
    }
  }

  /**
   * Logs at DEBUG. The supplier runs later on the log thread, and only if that level is enabled.
   */
  public void debug(Supplier<String> line) {
    add(Level.DEBUG, line, Optional.empty());
  }

  public void debug(String line, Throwable cause) {
    add(Level.DEBUG, () -> line, Optional.of(cause));
  }

  private void addOrCount(Level level, String topic, Supplier<String> text, boolean repeatsEvent) {
    if (!Boolean.TRUE.equals(SILENT.get())) {
      long currentTerm = term.getAsLong();
      QUEUE.addOrCount(
          topic,
          new GroupFilter.Line(level, group, member, text, repeatsEvent),
          () -> prefix(currentTerm) + text.get());
    }
  }

  private void add(Level level, Supplier<String> line, Optional<Throwable> cause) {
    if (!Boolean.TRUE.equals(SILENT.get())) {
      long currentTerm = term.getAsLong();
      QUEUE.add(level, () -> prefix(currentTerm) + line.get(), cause);
    }
  }

  String prefix() {
    return prefix(term.getAsLong());
  }

  private String prefix(long currentTerm) {
    return "group=%s member=%s term=%s "
        .formatted(group, member, currentTerm == NO_TERM ? UNKNOWN : Long.toString(currentTerm));
  }

  /**
   * A bounded queue of lines, and the thread that passes them to the logger. A logger may block for
   * ever, for example on a full pipe. So only this thread calls it, and adding a line neither waits
   * nor takes a lock. Lines that do not fit are counted, and the count is written when the logger
   * takes lines again.
   *
   * <p>The thread is a daemon. It starts with the first line and ends after {@link #IDLE_SECONDS}
   * without one, so that no thread remains after the elections are closed.
   */
  static final class LogQueue {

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
    private final GroupFilter groups = new GroupFilter();

    LogQueue(Supplier<Logger> loggers) {
      this(loggers, loggers);
    }

    LogQueue(Supplier<Logger> loggers, Supplier<Logger> eventLoggers) {
      this.loggers = loggers;
      this.eventLoggers = eventLoggers;
    }

    private Supplier<Logger> loggersOf(GroupFilter.Line line) {
      return line.repeatsEvent() ? eventLoggers : loggers;
    }

    /** Queues the line at its level, or at DEBUG if another group has just logged its topic. */
    void addOrCount(String topic, GroupFilter.Line line, Supplier<String> text) {
      if (isUnwanted(line.level())) {
        return;
      }
      if (groups.passes(topic, line, System.nanoTime())) {
        add(loggersOf(line), line.level(), text, Optional.empty());
      } else {
        // The next flush must write the count, even if DEBUG is off.
        added.incrementAndGet();
        add(Level.DEBUG, text, Optional.empty());
      }
    }

    private boolean isUnwanted(Level level) {
      return level.getSeverity() < minSeverity
          && (System.nanoTime() - levelCheckedNanos < LEVEL_CACHE_NANOS || !lines.isEmpty());
    }

    /** Queues a line, or counts it as dropped. Never blocks: the log thread calls {@code text}. */
    void add(Level level, Supplier<String> text, Optional<Throwable> cause) {
      add(loggers, level, text, cause);
    }

    private void add(
        Supplier<Logger> target, Level level, Supplier<String> text, Optional<Throwable> cause) {
      if (isUnwanted(level)) {
        return;
      }
      boolean debug = level.getSeverity() < Level.INFO.getSeverity();
      if (lines.size() < (debug ? MAX_DEBUG_LINES : MAX_LINES)) {
        enqueue(() -> write(target.get(), level, text, cause));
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
      enqueue(
          () -> {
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
      if (alive.get() || !alive.compareAndSet(false, true)) {
        return;
      }
      boolean started = false;
      try {
        SharedThreads.unstarted(Thread.ofPlatform().daemon().name("election-log"), this::run)
            .start();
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
        } while (!lines.isEmpty() && alive.compareAndSet(false, true));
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
        boolean counting = !groups.isEmpty();
        Runnable next = lines.poll(counting ? 1 : IDLE_SECONDS, TimeUnit.SECONDS);
        if (next == null && !counting && !repeats.hasCounts()) {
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

    private void write(
        Logger target, Level level, Supplier<String> text, Optional<Throwable> cause) {
      Logger logger = loggers.get();
      levelCheckedNanos = System.nanoTime();
      Level least = logger.isLoggable(Level.INFO) ? Level.INFO : Level.WARNING;
      minSeverity = (logger.isLoggable(Level.DEBUG) ? Level.DEBUG : least).getSeverity();
      long lostDebug = droppedDebug.getAndSet(0);
      long lost = dropped.getAndSet(0) + (minSeverity < Level.INFO.getSeverity() ? lostDebug : 0);
      if (lost > 0) {
        logger.log(
            Level.WARNING,
            "group=- member=- term=- %d log lines were dropped, because the log output was too slow or blocked."
                .formatted(lost));
      }
      if (!target.isLoggable(level)) {
        return;
      }
      // Names and reasons from peers may contain line breaks, which could forge log lines.
      String line = PlainText.line(text.get());
      if (level == Level.WARNING && !repeats.isNew(line, System.nanoTime())) {
        return;
      }
      // No lambda here, because the JDK's default format prints the name of the calling method.
      if (cause.isPresent()) {
        target.log(level, line, cause.get());
      } else {
        target.log(level, line);
      }
    }

    private void writeCounts(boolean all) {
      Logger logger = loggers.get();
      for (GroupFilter.Burst burst : groups.drain(System.nanoTime(), all)) {
        GroupFilter.Line first = burst.first();
        loggersOf(first)
            .get()
            .log(
                first.level(),
                PlainText.line(
                    "group=- member=%s term=- %d more in other groups (listed at DEBUG), like: %s"
                        .formatted(first.member(), burst.others(), first.text().get())));
      }
      for (String count : repeats.drainCounts(System.nanoTime(), all)) {
        logger.log(Level.WARNING, count);
      }
    }

    /**
     * Suppresses repeated warnings, so that one problem does not hide the others. A line that
     * recurs within a minute is counted, and the count is written when the minute is over. So are
     * similar lines after the first {@link #MAX_OF_A_KIND}, because one slow process may cause a
     * warning in each of a thousand elections. Confined to the log thread.
     */
    static final class RepeatFilter {

      static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

      /** Bounds the memory that made-up names can consume. Further lines are written uncounted. */
      static final int MAX_REMEMBERED = 256;

      static final int MAX_OF_A_KIND = 10;

      /** The term is ignored when lines are compared. */
      private static final Pattern TERM = Pattern.compile(" term=\\S+");

      /** The group and all numbers. Lines that differ only in these are of one kind. */
      private static final Pattern DETAILS = Pattern.compile("^group=\\S+|\\d+");

      private final Map<String, Entry> recent = new LinkedHashMap<>();

      private static final class Entry {

        private String line = "";
        private final String suffix;
        private long sinceNanos;
        private long count;
        private int written;

        Entry(String suffix, long nowNanos) {
          this.suffix = suffix;
          sinceNanos = nowNanos;
        }
      }

      /** Returns whether to write a line. A suppressed line is counted. */
      boolean isNew(String line, long nowNanos) {
        String key = TERM.matcher(line).replaceFirst("");
        Entry entry = recent.get(key);
        if (entry == null) {
          Entry kind = entryFor("kind " + DETAILS.matcher(key).replaceAll(""), "like it", nowNanos);
          if (kind.written < MAX_OF_A_KIND) {
            kind.written++;
            entryFor(key, "times", nowNanos);
            return true;
          }
          entry = kind;
        }
        entry.line = line;
        entry.count++;
        return false;
      }

      private Entry entryFor(String key, String suffix, long nowNanos) {
        Entry entry = recent.getOrDefault(key, new Entry(suffix, nowNanos));
        if (recent.size() < MAX_REMEMBERED) {
          recent.put(key, entry);
        }
        return entry;
      }

      /**
       * Returns and resets the counts whose period is over, or all counts if {@code all} is set.
       */
      List<String> drainCounts(long nowNanos, boolean all) {
        List<String> counts = new ArrayList<>();
        recent
            .values()
            .removeIf(
                entry -> {
                  boolean expired = nowNanos - entry.sinceNanos >= PERIOD_NANOS;
                  boolean empty = entry.count == 0;
                  if ((all || expired) && !empty) {
                    counts.add(
                        "%s (and %d more %s since)"
                            .formatted(entry.line, entry.count, entry.suffix));
                    entry.sinceNanos = nowNanos;
                    entry.count = 0;
                  }
                  // A flush keeps the entries of kinds, so that their limit holds while many
                  // elections close.
                  return (expired && empty) || (all && entry.written == 0);
                });
        return counts;
      }

      boolean hasCounts() {
        return recent.values().stream().anyMatch(entry -> entry.count > 0);
      }
    }
  }
}
