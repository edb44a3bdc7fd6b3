/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * A queue of jobs, ordered by the time at which each job is due. Adding or removing a job takes
 * logarithmic time. Ticks are ordered by the wall clock and delays by the monotonic clock, so the
 * entries need no reordering when the offset between the two clocks changes.
 */
final class DueQueue<J> {

  private record Entry<J, T>(J job, T time, long number) {}

  private final Map<J, Runnable> removals = new HashMap<>();
  private final NavigableSet<Entry<J, Instant>> byWall = newSet(Comparator.<Instant>naturalOrder());

  /**
   * The jobs that are due at a monotonic time. Times are compared by subtraction, because the
   * monotonic clock may overflow.
   */
  private final NavigableSet<Entry<J, Long>> byNanos =
      newSet((one, other) -> Long.signum(one - other));

  private long numbers;
  private OptionalLong ticksPausedUntil = OptionalLong.empty();

  private <T> NavigableSet<Entry<J, T>> newSet(Comparator<T> times) {
    return new TreeSet<>(
        Comparator.<Entry<J, T>, T>comparing(Entry::time, times).thenComparingLong(Entry::number));
  }

  void addAt(J job, Instant wall) {
    add(byWall, new Entry<>(job, wall, numbers++));
  }

  void addAt(J job, long nanos) {
    add(byNanos, new Entry<>(job, nanos, numbers++));
  }

  private <T> void add(Set<Entry<J, T>> set, Entry<J, T> entry) {
    remove(entry.job());
    set.add(entry);
    removals.put(entry.job(), () -> set.remove(entry));
  }

  void remove(J job) {
    Runnable removal = removals.remove(job);
    if (removal != null) {
      removal.run();
    }
  }

  /** Prevents any tick from becoming due before the monotonic time {@code nanos}. */
  void pauseTicksUntil(long nanos) {
    ticksPausedUntil = OptionalLong.of(nanos);
  }

  /**
   * Returns the time until the first job is due. The result is zero or less if a job is already
   * due, and {@link Long#MAX_VALUE} if the queue is empty.
   */
  long nanosUntilFirst(Now now) {
    long untilTick = byWall.isEmpty() ? Long.MAX_VALUE : now.nanosUntil(byWall.first().time());
    long pauseNanos = ticksPausedUntil.orElse(now.nanos()) - now.nanos();
    return Math.min(nanosUntilDelay(now), Math.max(untilTick, pauseNanos));
  }

  private long nanosUntilDelay(Now now) {
    return byNanos.isEmpty() ? Long.MAX_VALUE : byNanos.first().time() - now.nanos();
  }

  /** Removes and returns the jobs that are due. */
  List<J> takeDue(Now now) {
    List<J> due = new ArrayList<>();
    while (nanosUntilFirst(now) <= 0) {
      due.add((nanosUntilDelay(now) <= 0 ? byNanos : byWall).first().job());
      remove(due.getLast());
    }
    return due;
  }
}
