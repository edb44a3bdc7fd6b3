/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

/**
 * The interval in which a node may act as the leader, on its own monotonic clock (design, section
 * 4). It begins when all promises to other leaders have run out, and ends before those of its
 * quorum do. Safety: validity is never a stored flag, which a paused process could not clear;
 * readers compare both ends with the clock. {@code held} is false if there is no lease, or if the
 * leader has given it up. In the second case nobody else is active before its end.
 */
public record Lease(boolean held, long fromNanos, long untilNanos) {

  /**
   * A sole voter's lease has no end, because every election needs its vote. 73 years are long
   * enough, and the sum with any moment does not overflow.
   */
  static final long WITHOUT_END_NANOS = Long.MAX_VALUE / 4;

  public static final Lease NONE = new Lease(false, 0, 0);

  /**
   * Hand-written, because every beat calls it and a record's generated method is slow when cold.
   */
  @Override
  public boolean equals(Object other) {
    return other instanceof Lease lease
        && held == lease.held
        && fromNanos == lease.fromNanos
        && untilNanos == lease.untilNanos;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(fromNanos) * 31 + Long.hashCode(untilNanos);
  }

  /** Compares differences, because the monotonic clock may overflow. */
  public boolean isValid(long nowNanos) {
    return held && nowNanos - fromNanos >= 0 && nowNanos - untilNanos < 0;
  }

  /** Whether the leader holds it beyond its end, because it has not stepped down yet. */
  public boolean isExpired(long nowNanos) {
    return held && nowNanos - untilNanos >= 0;
  }

  /** Whether the leader has given it up, and nobody else can be active yet. */
  public boolean isGivenUp(long nowNanos) {
    return !held && !equals(NONE) && nowNanos - untilNanos < 0;
  }

  /**
   * The length of the lease that a promise gives: {@code P (1 - d) / (1 + d)}. So the lease ends
   * before the promise, whichever clock is fast.
   */
  public static long lengthNanos(long promiseNanos, double maxClockDrift) {
    return (long) (promiseNanos * (1 - maxClockDrift) / (1 + maxClockDrift));
  }

  /** The end of the lease that one promise supports. It counts from the sending of the request. */
  public static long untilNanos(long sentNanos, long lengthNanos) {
    return sentNanos + lengthNanos;
  }

  /**
   * The end of the lease during an unconfirmed change of voters, from the ends that the quorums of
   * the two configurations support. Safety: it grows only with both. It never falls below {@code
   * frozenNanos}, the end of the lease from before the change (design, section 5 rule 6, The lease
   * during a change).
   */
  public static long untilNanosDuringChange(
      long untilNanos, long previousUntilNanos, long frozenNanos) {
    return NanoTime.later(NanoTime.earlier(untilNanos, previousUntilNanos), frozenNanos);
  }
}
