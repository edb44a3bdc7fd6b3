/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import io.github.election4j.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Tracks the ticks of one job in one process: which tick comes next, and which ticks must not run
 * again.
 *
 * <p>Storing only the latest tick would be simpler, but a job would then stop for a year if the
 * wall clock had once been a year ahead. So the completed ticks are stored as ranges, and a new
 * {@link Span} begins whenever the wall clock may have jumped.
 */
final class Ticks {

  /**
   * If the offset between the wall clock and the monotonic clock changes by more than this amount,
   * the wall clock is assumed to have been set to a different time.
   */
  static final Duration MAX_SLEW = Duration.ofMinutes(1);

  private static final int MAX_SPANS = 64;

  private static final String PAUSE = " It pauses from %s until %s, unless this member restarts.";

  /**
   * The ticks from {@code first} to {@code last} are done. The tick {@code first} started at {@code
   * began}, and the tick {@code last} at the monotonic time {@code ranNanos}.
   */
  private record Span(Instant first, Instant last, Now began, long ranNanos) {

    boolean contains(Instant tick) {
      return !tick.isBefore(first) && !tick.isAfter(last);
    }

    /**
     * Returns whether the span may grow to {@code tick}. A span must not reach across a jump of the
     * wall clock, because it would then cover ticks that become due after the clock is corrected.
     * {@code jump} misses a jump between the claim of {@code first} and its start, so the span must
     * also not grow much faster than the monotonic clock.
     */
    boolean isContinuedBy(Instant tick, Now now) {
      Duration jump = Duration.between(began.wallAt(now.nanos()), now.wall()).abs();
      Instant limit = first.plusNanos(now.nanos() - began.nanos()).plus(MAX_SLEW);
      return jump.compareTo(MAX_SLEW) <= 0 && tick.isAfter(last) && !tick.isAfter(limit);
    }
  }

  /** A tick that is due, and the tick after it. */
  record Due(Instant tick, Optional<Instant> following) {}

  private final Schedule schedule;

  /** The ranges of completed ticks, in the order in which they ran. */
  private final List<Span> done = new ArrayList<>();

  private Optional<Instant> next = Optional.empty();

  /**
   * Whether the tick {@link #next} must run even if a later tick becomes due before the run starts.
   */
  private boolean pinned;

  Ticks(Schedule schedule) {
    this.schedule = schedule;
  }

  /** The tick that runs next, which may be overdue. */
  Optional<Instant> next() {
    return next;
  }

  /**
   * Computes the next tick. The ticks up to {@code covered} are treated as done, because another
   * process was responsible for them.
   */
  void planAfter(Instant covered, Now now) {
    pinned = false;
    Instant own = covered;
    if (!done.isEmpty()) {
      // If the tick that ran last is in the future, the wall clock has been set back since that
      // run.
      Span span = done.getLast();
      own = span.last().isAfter(now.wall()) ? now.wallAt(span.ranNanos()) : span.last();
    }
    next = firstAfter(own.isAfter(covered) ? own : covered);
  }

  /** Returns a sentence for the log about each span that the wall clock has yet to pass. */
  String describePauses(Instant wall) {
    return done.stream()
        .filter(span -> span.last().isAfter(wall))
        .map(span -> PAUSE.formatted(span.contains(wall) ? wall : span.first(), span.last()))
        .collect(Collectors.joining());
  }

  /** Makes {@code tick} the next tick, even if that tick has already run in this process. */
  void repeat(Instant tick) {
    next = Optional.of(tick);
  }

  /**
   * If any ticks are due at {@code wall}, selects the latest of them as the next tick. The selected
   * tick runs even if a later tick becomes due before the run starts.
   */
  void pinLatest(Instant wall) {
    if (next.filter(tick -> !tick.isAfter(wall)).isPresent()) {
      next = Optional.of(latestDue(wall).tick());
      pinned = true;
    }
  }

  /**
   * Returns the latest tick that is due. A single run for that tick replaces the runs of all
   * earlier missed ticks. At least one tick must be due.
   */
  Due latestDue(Instant wall) {
    Instant tick = next.orElseThrow();
    Optional<Instant> following = firstAfter(tick);
    if (!pinned && following.filter(time -> !time.isAfter(wall)).isPresent()) {
      tick = recentTick(following.get(), wall);
      following = firstAfter(tick);
    }
    while (!pinned && following.filter(time -> !time.isAfter(wall)).isPresent()) {
      tick = following.orElseThrow();
      following = firstAfter(tick);
    }
    return new Due(tick, following);
  }

  void onStarted(Due due, Now now) {
    next = due.following();
    pinned = false;
    if (done.isEmpty() || !done.getLast().contains(due.tick())) {
      markDone(due.tick(), now);
    }
  }

  /**
   * Finds a tick shortly before {@code wall}, by searching backwards in doubling steps. A forward
   * search from {@code first} could evaluate the schedule millions of times if the clock has been
   * set ahead by a year.
   */
  private Instant recentTick(Instant first, Instant wall) {
    for (long millis = 1; wall.minusMillis(millis).isAfter(first); millis *= 2) {
      Optional<Instant> tick = firstAfter(wall.minusMillis(millis));
      if (tick.isPresent() && !tick.get().isAfter(wall)) {
        return tick.get();
      }
    }
    return first;
  }

  /**
   * Returns the schedule's first tick after {@code time}, even if that tick is done. A {@link
   * LinkageError} of the schedule's function is wrapped, because it would otherwise count as an
   * error of the library, and fail the member.
   */
  Optional<Instant> after(Instant time) {
    try {
      return schedule.next(time);
    } catch (LinkageError ofFunction) {
      throw new IllegalStateException(ofFunction);
    }
  }

  private Optional<Instant> firstAfter(Instant time) {
    return after(time).flatMap(this::unlessDone);
  }

  private Optional<Instant> unlessDone(Instant tick) {
    for (Span span : done) {
      if (span.contains(tick)) {
        return firstAfter(span.last());
      }
    }
    return Optional.of(tick);
  }

  private void markDone(Instant tick, Now now) {
    boolean continues = !done.isEmpty() && done.getLast().isContinuedBy(tick, now);
    Span span = continues ? done.removeLast() : new Span(tick, tick, now, now.nanos());
    done.add(new Span(span.first(), tick, span.began(), now.nanos()));
    if (done.size() > MAX_SPANS) {
      done.removeFirst();
    }
  }
}
