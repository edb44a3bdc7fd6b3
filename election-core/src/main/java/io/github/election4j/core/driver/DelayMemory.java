/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import java.util.ArrayList;
import java.util.List;

/**
 * The delays that count for the length of a lease (design, section 7 rule 3, Shrinking). Each
 * counts until its deadline, and the longest that counts wins. Immutable and pure.
 *
 * <p>A delay counts for a tenth of {@code periodNanos}, so a single one, such as the start of
 * another JVM, soon stops slowing failovers. A delay has <em>recurred</em> if the process had one
 * as long before that tenth and within the period. Then it counts for the whole period. An estimate
 * never recurs.
 *
 * @param entries the delays of the last period that may still count, or show a recurrence
 */
record DelayMemory(long periodNanos, List<Entry> entries) {

  private static final int BRIEF_TIMES_PER_PERIOD = 10;

  /**
   * Deadlines that are closer than this fraction of the period are equal, which bounds the list.
   */
  private static final int DEADLINES_PER_PERIOD = 300;

  record Entry(Delay delay, long measuredNanos, long deadlineNanos) {

    boolean covers(Delay other, long untilNanos) {
      return delay.nanos() >= other.nanos() && deadlineNanos - untilNanos >= 0;
    }
  }

  static DelayMemory empty(long periodNanos) {
    return new DelayMemory(periodNanos, List.of());
  }

  /** For how long a delay counts that has not recurred. */
  long briefNanos() {
    return periodNanos / BRIEF_TIMES_PER_PERIOD;
  }

  /** The memory with one more delay; the same instance if that changes nothing. */
  DelayMemory with(Delay delay, long nowNanos) {
    Entry brief = new Entry(delay, nowNanos, nowNanos + briefNanos());
    if (isEstimate(delay)) {
      return with(brief);
    }
    Delay earlier = Delay.NONE;
    for (Entry entry : entries) {
      long ageNanos = nowNanos - entry.measuredNanos();
      if (ageNanos >= briefNanos() && ageNanos < periodNanos && !isEstimate(entry.delay())) {
        earlier = earlier.longer(entry.delay());
      }
    }
    return with(new Entry(delay.shorter(earlier), nowNanos, nowNanos + periodNanos)).with(brief);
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
