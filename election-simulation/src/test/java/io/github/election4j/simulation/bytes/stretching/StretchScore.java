/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes.stretching;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;

import io.github.election4j.ElectionSettings;
import io.github.election4j.core.driver.context.TimesInForce;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.simulation.bytes.Dice;
import io.github.election4j.simulation.bytes.Plan;
import io.github.election4j.simulation.bytes.stretching.TraceReplay.Failure;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * What a choice of times costs on one {@link DelayTrace}.
 *
 * @param lost the leaderships that were lost although the leader had not failed
 * @param lostLate those of them in the second half of the trace
 * @param crashMillis the mean time without a leader after a crash at a random moment
 * @param freezeMillis the same for a leader that freezes and never returns
 */
record StretchScore(int lost, int lostLate, long crashMillis, long freezeMillis) {

  static final long SHORTEST_LEASE_MILLIS = 150;
  private static final long LONGEST_LEASE_MILLIS = 2_000;

  /** Each moment takes a replay of its own, because a failure changes all that follows it. */
  private static final int MOMENTS = 8;

  /** A replay of many elections takes seconds. */
  private static final int MOMENTS_OF_MANY_ELECTIONS = 2;

  /** The shortest fixed lease that loses no leadership, or else the longest, with its score. */
  record Floor(long leaseMillis, StretchScore score) {}

  static StretchScore ofDefaults(DelayTrace trace, long seed) {
    return of(trace, Plan.calm(trace.elections()), seed);
  }

  static StretchScore ofStretchedLocal(DelayTrace trace, long seed) {
    return of(trace, Plan.calmAndFast(trace.elections()), seed);
  }

  /**
   * Tries leases in steps of a tenth, from the step below {@code expectedMillis} on. So two replays
   * confirm an expected floor, and {@link #SHORTEST_LEASE_MILLIS} searches all leases.
   */
  static Floor floor(DelayTrace trace, long expectedMillis, long seed) {
    long lease = SHORTEST_LEASE_MILLIS;
    while (nextLease(lease) < Math.min(expectedMillis, LONGEST_LEASE_MILLIS)) {
      lease = nextLease(lease);
    }
    while (lease < LONGEST_LEASE_MILLIS
        && new TraceReplay(trace, fixed(trace, lease), seed).losesAny()) {
      lease = nextLease(lease);
    }
    return new Floor(lease, of(trace, fixed(trace, lease), seed));
  }

  private static long nextLease(long millis) {
    return Math.min(millis + millis / 10, LONGEST_LEASE_MILLIS);
  }

  /**
   * With the heartbeats and timeouts that stretching {@code LOCAL} gives to a lease of that length.
   */
  private static Plan fixed(DelayTrace trace, long leaseMillis) {
    ElectionSettings defaults = TestSettings.LOCAL;
    TimesInForce times =
        TimesInForce.of(
            leaseMillis * MILLISECOND, defaults.timing(), TestSettings.machine(defaults));
    return Plan.calm(trace.elections(), times.timing(), Duration.ofMillis(leaseMillis), 1);
  }

  private static StretchScore of(DelayTrace trace, Plan plan, long seed) {
    List<Long> losses = new TraceReplay(trace, plan, seed).losses();
    long half = (trace.fromNanos() + trace.untilNanos()) / 2;
    return new StretchScore(
        losses.size(),
        (int) losses.stream().filter(nanos -> nanos >= half).count(),
        meanMillis(trace, plan, seed, Failure.CRASH),
        meanMillis(trace, plan, seed, Failure.FREEZE));
  }

  /**
   * One moment lies in each equal part of the trace, so that a few of them cover it all. Each has a
   * seed of its own, because the member that happens to lead decides which delays count.
   */
  private static long meanMillis(DelayTrace trace, Plan plan, long seed, Failure failure) {
    Dice dice = new Dice(seed);
    int moments = trace.elections() > 1 ? MOMENTS_OF_MANY_ELECTIONS : MOMENTS;
    long part = (trace.untilNanos() - trace.fromNanos()) / moments;
    long[] offsets = LongStream.generate(() -> dice.between(0, part)).limit(moments).toArray();
    long total =
        IntStream.range(0, moments)
            .parallel()
            .mapToLong(i ->
                new TraceReplay(trace, plan, seed + i)
                    .timeWithoutLeader(failure, trace.fromNanos() + i * part + offsets[i]))
            .sum();
    return total / moments / MILLISECOND;
  }
}
