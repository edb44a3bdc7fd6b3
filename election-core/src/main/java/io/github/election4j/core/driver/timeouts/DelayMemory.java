/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.timeouts;

import io.github.election4j.core.driver.context.Delay;
import java.util.ArrayList;
import java.util.List;

/**
 * The recent delays that determine the length of a lease (design, section 7 rule 3, Shrinking).
 * Each delay counts until its deadline, and the longest delay that still counts determines the
 * lease. Immutable and free of side effects.
 *
 * <table>
 *   <caption>How long a delay counts, with the default period of five minutes</caption>
 *   <tr><td>30 s<td>a single delay, so that a one-off event such as the start of another JVM
 *       slows down failovers only briefly
 *   <tr><td>2 min<td>a delay that has caused a loss of leadership
 *   <tr><td>5 min<td>a <em>recurring</em> delay: if another delay was measured between 30 s and
 *       five minutes earlier, the shorter of the two delays counts for this long
 * </table>
 *
 * @param entries the delays of the last period that still count, or that are needed to detect a
 *     recurring delay
 */
record DelayMemory(long periodNanos, List<Entry> entries) {

  private static final int BRIEF_TIMES_PER_PERIOD = 10;
  private static final int BRIEF_TIMES_AFTER_A_LOSS = 4;

  /**
   * Deadlines that differ by less than {@code periodNanos / DEADLINES_PER_PERIOD} are treated as
   * equal, which bounds the number of entries.
   */
  private static final int DEADLINES_PER_PERIOD = 300;

  record Entry(Delay delay, long measuredNanos, long deadlineNanos) {

    /**
     * Whether this entry makes {@code other} redundant, by being at least as long and counting at
     * least until {@code untilNanos}. An estimate never makes a measured delay redundant, because
     * only measured delays can be used to detect a recurrence.
     */
    boolean covers(Delay other, long untilNanos) {
      return (!isEstimate(delay) || isEstimate(other))
          && delay.nanos() >= other.nanos()
          && deadlineNanos - untilNanos >= 0;
    }
  }

  static DelayMemory empty(long periodNanos) {
    return new DelayMemory(periodNanos, List.of());
  }

  /** Returns how long a delay counts if it has neither recurred nor caused a loss of leadership. */
  private long briefNanos() {
    return periodNanos / BRIEF_TIMES_PER_PERIOD;
  }

  /** Returns a copy that includes {@code delay}, or this instance if the delay changes nothing. */
  DelayMemory with(Delay delay, long nowNanos) {
    long countsNanos = (delay.kind().isLoss ? BRIEF_TIMES_AFTER_A_LOSS : 1) * briefNanos();
    Entry single = new Entry(delay, nowNanos, nowNanos + countsNanos);
    if (isEstimate(delay)) {
      return with(single);
    }
    Delay earlier = Delay.NONE;
    for (Entry entry : entries) {
      long ageNanos = nowNanos - entry.measuredNanos();
      if (ageNanos >= briefNanos() && ageNanos < periodNanos && !isEstimate(entry.delay())) {
        earlier = earlier.longer(entry.delay());
      }
    }
    return with(new Entry(delay.shorter(earlier), nowNanos, nowNanos + periodNanos)).with(single);
  }

  private static boolean isEstimate(Delay delay) {
    return delay.kind() == Delay.Kind.ELECTIONS;
  }

  private DelayMemory with(Entry added) {
    if (added.delay().nanos() == 0) {
      return this;
    }
    long resolutionNanos = periodNanos / DEADLINES_PER_PERIOD;
    List<Entry> kept = new ArrayList<>();
    for (Entry entry : entries) {
      if (entry.covers(added.delay(), added.deadlineNanos() - resolutionNanos)) {
        return this;
      }
      long ageNanos = added.measuredNanos() - entry.measuredNanos();
      // Keep a recent entry even if the added entry supersedes it. Once it is briefNanos() old, the
      // entry is needed to detect that its delay has recurred.
      boolean mayRecur = ageNanos >= resolutionNanos && ageNanos < briefNanos();
      if (ageNanos < periodNanos
          && (mayRecur || !added.covers(entry.delay(), entry.deadlineNanos()))) {
        kept.add(entry);
      }
    }
    kept.add(added);
    return new DelayMemory(periodNanos, List.copyOf(kept));
  }

  /** The longest delay whose deadline has not passed. */
  Delay longest(long nowNanos) {
    Delay longest = Delay.NONE;
    for (Entry entry : entries) {
      if (nowNanos - entry.deadlineNanos() < 0) {
        longest = longest.longer(entry.delay());
      }
    }
    return longest;
  }
}
