/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.log;

import io.github.election4j.core.log.LogLine.Source;
import io.github.election4j.internal.settings.AdvisedCommands;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/**
 * Counts repeated lines instead of writing them, so that one problem does not hide the others. The
 * caller names the topic of each line, and only lines of one member, level and topic are compared:
 *
 * <ul>
 *   <li>A line that follows another group's within {@link #QUIET_NANOS} is counted, unless it has
 *       an exception. So one dead peer causes one line and one count in a thousand groups.
 *   <li>A warning is counted if it was written within {@link #PERIOD_NANOS}, or if {@link
 *       #MAX_WARNINGS} different ones were.
 * </ul>
 *
 * <p>Thread-safe and lock-free. It runs before a line is queued, because the lines of a thousand
 * groups would overflow the queue.
 */
final class RepeatFilter {

  /** The lines of other groups are counted until they have paused for this time. */
  static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Each count is written after this time at the latest. */
  static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

  static final int MAX_WARNINGS = 10;

  /** Bounds the memory that made-up names can consume. Lines on further topics are all written. */
  static final int MAX_TOPICS = 256;

  enum Decision {
    WRITE,
    COUNT_AS_OTHER_GROUP,
    COUNT_AS_REPEAT
  }

  /**
   * The first line of a burst, and how many lines of other groups have followed.
   *
   * @param alike whether all lines are known to advise the same change of members
   */
  private record Burst(
      LogLine first, long others, boolean alike, long firstNanos, long latestNanos) {

    Burst with(LogLine line, long nowNanos) {
      // Only a warning's text may be computed on the calling thread.
      boolean same =
          alike && line.level() == Level.WARNING && changesIn(line).equals(changesIn(first));
      return new Burst(first, others + 1, same, firstNanos, nowNanos);
    }

    private static Set<String> changesIn(LogLine line) {
      return AdvisedCommands.changesIn(line.text().get());
    }

    boolean isOver(long nowNanos) {
      return nowNanos - latestNanos >= QUIET_NANOS || nowNanos - firstNanos >= PERIOD_NANOS;
    }

    LogLine count() {
      return first.with(
          new Source(Source.UNKNOWN, first.source().member(), Source.NO_TERM),
          () ->
              "%d more in other groups (listed at DEBUG), like: %s"
                  .formatted(
                      others,
                      AdvisedCommands.forManyGroups(
                          first.text().get(), first.source().group(), alike)));
    }
  }

  /** The latest of the warnings that were not written, and whether all had its text. */
  private record Repeats(LogLine latest, long number, boolean identical) {

    Repeats with(LogLine line) {
      return new Repeats(line, number + 1, identical && keyOf(line).equals(keyOf(latest)));
    }

    LogLine count() {
      return latest.with(
          latest.source(),
          () ->
              "%s (and %d more %s since)"
                  .formatted(latest.text().get(), number, identical ? "times" : "like it"));
    }
  }

  /** The warnings of a period. A flush forgets the {@code keys}, but not how many were written. */
  private record Warnings(
      Set<String> keys, int written, Optional<Repeats> repeats, long sinceNanos) {

    static Warnings none(long nowNanos) {
      return new Warnings(Set.of(), 0, Optional.empty(), nowNanos);
    }

    boolean isOver(long nowNanos) {
      return written == 0 || nowNanos - sinceNanos >= PERIOD_NANOS;
    }

    /** Goes on counting what was counted. One warning that recurs leaves room for others. */
    Warnings nextPeriod(long nowNanos) {
      Repeats counted = repeats.orElseThrow();
      return counted.identical()
          ? new Warnings(Set.of(keyOf(counted.latest())), 1, Optional.empty(), nowNanos)
          : new Warnings(keys, written, Optional.empty(), nowNanos);
    }

    Warnings with(LogLine line) {
      String key = keyOf(line);
      boolean known = keys.contains(key);
      if (known || written >= MAX_WARNINGS) {
        Repeats more =
            repeats.map(before -> before.with(line)).orElseGet(() -> new Repeats(line, 1, known));
        return new Warnings(keys, written, Optional.of(more), sinceNanos);
      }
      Set<String> moreKeys = new HashSet<>(keys);
      moreKeys.add(key);
      return new Warnings(moreKeys, written + 1, repeats, sinceNanos);
    }
  }

  /** Immutable, because the map may compute a value more than once. Compared by identity. */
  private static final class Topic {

    private final Optional<Burst> burst;
    private final Warnings warnings;

    /** What became of the line that made this value. */
    private final Decision decision;

    Topic(Optional<Burst> burst, Warnings warnings, Decision decision) {
      this.burst = burst;
      this.warnings = warnings;
      this.decision = decision;
    }

    Topic with(LogLine line, long nowNanos) {
      boolean counting = burst.isPresent() && burst.get().others() > 0;
      if (burst.isPresent()
          && line.cause().isEmpty()
          && !burst.get().first().source().group().equals(line.source().group())) {
        Burst longer = burst.get().with(line, nowNanos);
        return new Topic(Optional.of(longer), warnings, Decision.COUNT_AS_OTHER_GROUP);
      }
      Optional<Burst> next =
          counting ? burst : Optional.of(new Burst(line, 0, true, nowNanos, nowNanos));
      if (line.level() != Level.WARNING) {
        return new Topic(next, warnings, Decision.WRITE);
      }
      Warnings before =
          warnings.repeats().isEmpty() && warnings.isOver(nowNanos)
              ? Warnings.none(nowNanos)
              : warnings;
      Warnings after = before.with(line);
      return new Topic(
          next,
          after,
          after.written() > before.written() ? Decision.WRITE : Decision.COUNT_AS_REPEAT);
    }
  }

  private record Count(LogLine line, long sinceNanos) {}

  private final ConcurrentMap<String, Topic> topics = new ConcurrentSkipListMap<>();

  /** The term is left out, so a warning that returns in each term is a repeat. */
  private static String keyOf(LogLine line) {
    return line.source().group() + ' ' + line.text().get();
  }

  Decision decide(String topic, LogLine line, long nowNanos) {
    String key = line.source().member() + ' ' + line.level() + ' ' + topic;
    if (topics.size() >= MAX_TOPICS && !topics.containsKey(key)) {
      return Decision.WRITE;
    }
    Topic fresh = new Topic(Optional.empty(), Warnings.none(nowNanos), Decision.WRITE);
    return topics.compute(
            key, (same, before) -> (before == null ? fresh : before).with(line, nowNanos))
        .decision;
  }

  /** Returns and resets the counts that are due, or all counts, oldest first. For one thread. */
  List<LogLine> drain(long nowNanos, boolean all) {
    List<Count> counts = new ArrayList<>();
    for (String key : topics.keySet()) {
      boolean drained;
      do {
        drained = tryDrain(key, nowNanos, all, counts);
      } while (!drained);
    }
    counts.sort(Comparator.comparingLong(count -> count.sinceNanos() - nowNanos));
    return counts.stream().map(Count::line).toList();
  }

  /** Returns false, and takes no count, if another thread has changed the topic meanwhile. */
  private boolean tryDrain(String key, long nowNanos, boolean all, List<Count> counts) {
    Topic topic = topics.get(key);
    if (topic == null) {
      return true;
    }
    List<Count> due = new ArrayList<>();
    Optional<Burst> burst = topic.burst;
    if (burst.isPresent() && (all || burst.get().isOver(nowNanos))) {
      if (burst.get().others() > 0) {
        due.add(new Count(burst.get().count(), burst.get().firstNanos()));
      }
      burst = Optional.empty();
    }
    Warnings warnings = topic.warnings;
    if (warnings.repeats().isPresent() && (all || warnings.isOver(nowNanos))) {
      due.add(new Count(warnings.repeats().get().count(), warnings.sinceNanos()));
      warnings = warnings.nextPeriod(nowNanos);
    }
    if (all) {
      warnings =
          new Warnings(Set.of(), warnings.written(), Optional.empty(), warnings.sinceNanos());
    }
    boolean idle = burst.isEmpty() && warnings.isOver(nowNanos);
    boolean drained =
        idle
            ? topics.remove(key, topic)
            : topics.replace(key, topic, new Topic(burst, warnings, topic.decision));
    if (drained) {
      counts.addAll(due);
    }
    return drained;
  }

  /** Whether {@link #drain} must be called again, even if no further line comes. */
  boolean isCounting() {
    return topics.values().stream()
        .anyMatch(topic -> topic.burst.isPresent() || topic.warnings.repeats().isPresent());
  }
}
