/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.timeouts;

import io.github.election4j.core.driver.context.Delay;
import java.util.ArrayList;
import java.util.List;

/**
 * The delays that count for the length of a lease (design, section 7 rule 3, Shrinking). Each
 * counts until its deadline, and the longest that counts wins. Immutable and pure.
 *
 * <table>
 *   <caption>For how long a delay counts, with the default {@code periodNanos} of five minutes</caption>
 *   <tr><td>30 s<td>a near miss, so the start of another JVM soon stops slowing failovers
 *   <tr><td>2 min<td>a delay that has cost a leadership
 *   <tr><td>5 min<td>a delay as far as it has <em>recurred</em>: one as long was measured between 30 s and five minutes earlier
 * </table>
 *
 * @param entries the delays of the last period that may still count, or show a recurrence
 */
record DelayMemory(long periodNanos, List<Entry> entries) {

  private static final int BRIEF_TIMES_PER_PERIOD = 10;
  private static final int BRIEF_TIMES_AFTER_A_LOSS = 4;

  /**
   * Deadlines that are closer than this fraction of the period are equal, which bounds the list.
   */
  private static final int DEADLINES_PER_PERIOD = 300;

  record Entry(Delay delay, long measuredNanos, long deadlineNanos) {

    /** An estimate covers no measured delay, because it cannot show a recurrence in its place. */
    boolean covers(Delay other, long untilNanos) {
      return (!isEstimate(delay) || isEstimate(other))
          && delay.nanos() >= other.nanos()
          && deadlineNanos - untilNanos >= 0;
    }
  }

  static DelayMemory empty(long periodNanos) {
    return new DelayMemory(periodNanos, List.of());
  }

  /** For how long a single near miss counts. */
  private long briefNanos() {
    return periodNanos / BRIEF_TIMES_PER_PERIOD;
  }

  /** The memory with one more delay; the same instance if that changes nothing. */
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
      // A superseded entry stays until it is old enough to show that its delay has recurred.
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
