/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

/**
 * The interval in which a node may act as the leader, on its own monotonic clock (design, section
 * 4). The lease begins when all promises to other leaders have expired, and ends before the
 * promises of this leader's quorum expire. Safety: validity is never stored as a flag, because a
 * paused process could not clear the flag. Instead, readers compare both ends of the interval with
 * the clock.
 *
 * @param held false if there is no lease, or if the leader has given up the lease. In the second
 *     case, no other member becomes active before {@code untilNanos}.
 */
public record Lease(boolean held, long fromNanos, long untilNanos) {

  /**
   * The length of a sole voter's lease, which needs no end because every election needs that
   * voter's vote. The value, about 73 years, is small enough that comparisons of times do not
   * overflow.
   */
  static final long WITHOUT_END_NANOS = Long.MAX_VALUE / 4;

  public static final Lease NONE = new Lease(false, 0, 0);

  /**
   * Written out because every repeated heartbeat calls it, and a record's generated {@code equals}
   * is slow until the JVM has warmed up.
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

  /**
   * Whether the lease is held and includes {@code nowNanos}. Times are compared by their
   * difference, because the monotonic clock may overflow.
   */
  public boolean isValid(long nowNanos) {
    return held && nowNanos - fromNanos >= 0 && nowNanos - untilNanos < 0;
  }

  /**
   * Whether the lease has passed its end but is still {@code held}, because the leader has not
   * stepped down yet.
   */
  public boolean isExpired(long nowNanos) {
    return held && nowNanos - untilNanos >= 0;
  }

  /**
   * Whether the leader has given up the lease and the lease has not ended yet, so that no other
   * member can be active.
   */
  public boolean isGivenUp(long nowNanos) {
    return !held && !equals(NONE) && nowNanos - untilNanos < 0;
  }

  /**
   * Returns the lease length for a promise of length P and a maximum clock drift d: {@code P (1 -
   * d) / (1 + d)}. The lease thus ends before the promise, even if the leader's clock is slow and
   * the voter's clock is fast.
   */
  public static long lengthNanos(long promiseNanos, double maxClockDrift) {
    return (long) (promiseNanos * (1 - maxClockDrift) / (1 + maxClockDrift));
  }

  /** The inverse of {@link #lengthNanos}: the length of promise that covers such a lease. */
  static long promiseNanos(long lengthNanos, double maxClockDrift) {
    return (long) (lengthNanos * (1 + maxClockDrift) / (1 - maxClockDrift));
  }

  /**
   * Returns the end of the lease that one promise supports. The lease counts from {@code
   * sentNanos}, when the leader sent the request for the promise.
   */
  public static long untilNanos(long sentNanos, long lengthNanos) {
    return sentNanos + lengthNanos;
  }

  /**
   * Returns the end of the lease during an unconfirmed change of voters. Safety: the lease is
   * extended only as far as quorums of both the new and the previous configuration support it. The
   * result is never earlier than {@code frozenNanos}, the end of the lease before the change
   * (design, section 5 rule 6, The lease during a change).
   */
  public static long untilNanosDuringChange(
      long untilNanos, long previousUntilNanos, long frozenNanos) {
    return NanoTime.later(NanoTime.earlier(untilNanos, previousUntilNanos), frozenNanos);
  }
}
