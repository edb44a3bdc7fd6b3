/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.log;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Counts the lines that other groups of a process log on the same topic at about the same time, so
 * that one dead peer causes one line and one count. The lines of the first group all pass.
 *
 * <p>Thread-safe and lock-free. It runs before a line is queued, because the lines of a thousand
 * groups would overflow the queue.
 */
final class GroupFilter {

  /** A burst of lines is over after this time without another. */
  static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** A burst that never pauses is reported after this time, and another begins. */
  static final long MAX_BURST_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Bounds the memory that made-up names can consume. Lines on further topics all pass. */
  static final int MAX_TOPICS = 256;

  /** Terms, counts and durations. Digits within a name or an address are kept. */
  private static final Pattern FIGURES =
      Pattern.compile("(?<= )\\d+(\\.\\d+)?( m?s)?(?=[ ,;:)]|\\.?$|\\. )");

  private static final Pattern CLAUSE_END = Pattern.compile("[:.] ");

  /** A line, without its prefix, and where it comes from. */
  record Line(
      Level level, String group, String member, Supplier<String> text, boolean repeatsEvent) {

    Line(Level level, String group, String member, String text) {
      this(level, group, member, () -> text, false);
    }
  }

  /** The first line of a burst, and how many lines of other groups have followed. */
  record Burst(Line first, long others, long firstNanos, long latestNanos) {}

  private final ConcurrentMap<String, Burst> bursts = new ConcurrentSkipListMap<>();

  /** The topic of lines that differ only in their figures. */
  static String topicOf(String text) {
    return FIGURES.matcher(text).replaceAll("");
  }

  /** The text before the first colon or the end of the first sentence. */
  static String firstClause(String text) {
    return CLAUSE_END.split(text, 2)[0];
  }

  /** Returns whether to write the line at its level. Otherwise it is counted. */
  boolean passes(String topic, Line line, long nowNanos) {
    String key = line.member() + ' ' + topic;
    if (bursts.size() >= MAX_TOPICS && !bursts.containsKey(key)) {
      return true;
    }
    Burst burst = bursts.merge(key, new Burst(line, 0, nowNanos, nowNanos), GroupFilter::extend);
    return burst.first().group().equals(line.group());
  }

  private static Burst extend(Burst burst, Burst next) {
    if (burst.first().group().equals(next.first().group())) {
      return burst.others() == 0 ? next : burst;
    }
    return new Burst(burst.first(), burst.others() + 1, burst.firstNanos(), next.latestNanos());
  }

  /** Removes the bursts that are over, or all of them, and returns those that have a count. */
  List<Burst> drain(long nowNanos, boolean all) {
    List<Burst> counted = new ArrayList<>();
    bursts.forEach(
        (key, burst) -> {
          boolean over =
              nowNanos - burst.latestNanos() >= QUIET_NANOS
                  || nowNanos - burst.firstNanos() >= MAX_BURST_NANOS;
          // The removed value has the lines that were counted since this one was read.
          Burst ended = all || over ? bursts.remove(key) : null;
          if (ended != null && ended.others() > 0) {
            counted.add(ended);
          }
        });
    counted.sort((one, other) -> Long.signum(one.firstNanos() - other.firstNanos()));
    return counted;
  }

  boolean isEmpty() {
    return bursts.isEmpty();
  }
}
