/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.jobs;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;
import static io.github.election4j.simulation.jobs.JobTenure.NEVER;

import io.github.election4j.simulation.jobs.JobProcess.JobThread;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The three cases in which the manual's {@code jobs.md} does not keep the promise: lost or
 * unreachable memory, legacy members, and clocks that were set back far. No other class excuses a
 * lost or repeated tick.
 */
final class Excuses {

  /** How long before a fault the last heartbeat may have been, with stretched times. */
  private static final long UNHEARD_NANOS = 2 * SECOND;

  /** After this time, a hand-over to a legacy member no longer avoids ticks. */
  private static final long PAUSE_NANOS = 500 * MILLISECOND;

  private static final long MINUTE = 60 * SECOND;

  private record Interval(long from, long until) {

    boolean contains(long time) {
      return time >= from && time <= until;
    }
  }

  private final JobHistory history;

  /** The wall times that a leader sees although another clock has shown them before. */
  private final List<Interval> shownTwice = new ArrayList<>();

  /** Up to this wall time, a majority has forgotten the ticks. */
  private long forgottenUntil = Long.MIN_VALUE;

  /** The wall times near a fault. */
  private final List<Interval> nearFaults = new ArrayList<>();

  /** The true time at which a majority last lost its memory. */
  private long forgottenAt = Long.MIN_VALUE;

  /** The true times at which a leader crashed while the voters that remember were unreachable. */
  private final List<Long> unreachableAt = new ArrayList<>();

  private long shownSince;

  /** The latest wall time before a setting of the clocks. */
  private long latestWall;

  Excuses(JobHistory history, long wallNanos) {
    this.history = history;
    shownSince = wallNanos;
  }

  /** A majority of the voters has restarted, and the last of them has registered its jobs now. */
  void onMemoryLost() {
    forgottenAt = history.timeline.now();
    forgottenUntil = Math.max(latestWall, history.wallNanos()) + history.plan.skewNanos();
  }

  /**
   * The leader crashes now, and the voters that remember its last ticks are unreachable. Its
   * successor skips the ticks up to its own time, which leaves those of a clock that was ahead.
   */
  void onMemoryUnreachable() {
    unreachableAt.add(history.timeline.now());
    long wall = history.wallNanos();
    shownTwice.add(new Interval(wall + SECOND / 2, wall + history.plan.skewNanos()));
  }

  void onClocksSet(long jumpNanos) {
    long wall = history.wallNanos();
    latestWall = jumpNanos < -MINUTE ? 0 : Math.max(latestWall, wall);
    if (jumpNanos < -MINUTE) {
      shownTwice.add(new Interval(shownSince, wall + history.plan.skewNanos()));
      // A leader notices the new time within a second, and continues from then.
      shownTwice.add(
          new Interval(
              wall + jumpNanos - 86_400 * SECOND,
              wall + jumpNanos + 3 * SECOND + history.plan.skewNanos()));
    }
    shownSince = jumpNanos > MINUTE ? wall + jumpNanos - 86_400 * SECOND : shownSince;
  }

  /** Takes the wall times at the beginning and at the end of a fault. */
  void onFault(long beganWall, long endedWall) {
    nearFaults.add(
        new Interval(
            Math.min(beganWall, endedWall) - UNHEARD_NANOS,
            Math.max(beganWall, endedWall) + UNHEARD_NANOS));
  }

  /** Whether the records of a leadership may be lost, so that its jobs count as new again. */
  boolean isForgotten(JobTenure tenure) {
    return tenure.endedAt <= forgottenAt;
  }

  /**
   * How many crashes during a tick may be missing from its record. A leader in doubt may not know
   * of its predecessor's start, and so cannot count it. It warns only if it doubts a whole tick.
   */
  long countUnknownCrashes(JobThread first) {
    return Math.max(
        history.countDoubts(first.job, first.scheduledNanos, "may repeat a tick"),
        unreachableAt.stream().filter(time -> time >= first.startedAt).count());
  }

  /**
   * A leader without jobs hands over at once, and does not mark its records as final. If it then
   * closes before its successor has read them, too few reachable voters may remember.
   */
  boolean allowDoubt(JobHistory.Warning warning) {
    return warning.text().contains("Too few")
        && history
            .tenures()
            .filter(JobTenure::hasEnded)
            .max(Comparator.comparingLong(tenure -> tenure.endedAt))
            .filter(previous -> previous.process.jobs.isEmpty())
            .isPresent();
  }

  long latestWall() {
    return latestWall;
  }

  boolean allowLossOrRepetition(long tick) {
    return tick <= forgottenUntil
        || shownTwice.stream().anyMatch(shown -> shown.contains(tick))
        || (history.plan.hasLegacyMembers() && isUnknownToLegacyMembers(tick));
  }

  /** A legacy member knows only its own start, and when it last heard its predecessor. */
  private boolean isUnknownToLegacyMembers(long tick) {
    return history.isInFault()
        || nearFaults.stream().anyMatch(near -> near.contains(tick))
        || history.tenures().anyMatch(tenure -> isUnknownBecauseOf(tenure, tick));
  }

  private boolean isUnknownBecauseOf(JobTenure tenure, long tick) {
    long tickAt = history.trueTimeOf(tick);
    long uncertaintyNanos = history.plan.skewNanos() + 10 * MILLISECOND;
    if (tenure.endedAt == NEVER) {
      return tickAt <= tenure.process.startedAt + uncertaintyNanos;
    }
    boolean choseItsEnd = tenure.released && tenure.endedAt - tenure.handOverAt < PAUSE_NANOS;
    long unheardNanos = tenure.released ? uncertaintyNanos : UNHEARD_NANOS;
    return (!choseItsEnd && Math.abs(tickAt - tenure.endedAt) <= unheardNanos)
        || tenure.process.lacksJobsAt(tickAt, tenure);
  }
}
