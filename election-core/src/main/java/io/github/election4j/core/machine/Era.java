/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.wire.WireLimits;

/**
 * Divides the terms into <em>eras</em> of 2^40 terms each. A recovery after the loss of a majority
 * begins the next era (design, section 5 rule 15, Recovery). No cluster uses up the terms of an
 * era, so all fencing tokens of the lost cluster are lower than the tokens of the recovered
 * cluster. 2^22 recoveries are possible.
 */
public final class Era {

  private static final int BITS = 40;

  /**
   * The last era in which elections are possible. The following era contains only {@link
   * WireLimits#MAX_TERM}, which no higher term can follow.
   */
  static final int LAST = (int) (WireLimits.MAX_TERM >> BITS) - 1;

  /** One message may advance the term by at most the era's remaining terms divided by this. */
  private static final long MAX_JUMP_DIVISOR = 1_000_000;

  /**
   * The highest first term that is derived from the wall clock. This is the middle of the first
   * era, and corresponds to the year 2144.
   */
  static final long MAX_CLOCK_TERM = 1L << (BITS - 1);

  private Era() {}

  /**
   * Converts a wall-clock time to a term, at one term per hundredth of a second (design, section 8
   * rule 6, Terms keep rising).
   */
  static long termAt(long wallMillis) {
    return Math.clamp(wallMillis / 10, 0, MAX_CLOCK_TERM);
  }

  /** Returns the era that contains {@code term}. The first era is 0. */
  static int of(long term) {
    return (int) (term >> BITS);
  }

  static long firstTerm(int era) {
    return (long) era << BITS;
  }

  public static boolean isSame(long term, long other) {
    return term >> BITS == other >> BITS;
  }

  /**
   * Returns the first term of the era after the era of {@code term}. The result may exceed {@link
   * WireLimits#MAX_TERM}.
   */
  static long firstOfNext(long term) {
    return ((term >> BITS) + 1) << BITS;
  }

  /**
   * Returns how many more terms can begin after {@code term} in the same era. The era's last term
   * is not counted, because it is never used.
   */
  static long leftAfter(long term) {
    long last = Math.min(firstOfNext(term) - 1, WireLimits.MAX_TERM);
    return Math.max(0, last - 1 - term);
  }

  /**
   * Returns the highest term that a node in {@code term} adopts from a single message (design,
   * section 3 rule 8, Bounds).
   */
  public static long highestPlausible(long term) {
    long left = leftAfter(term);
    return term + Math.min(left, Math.max(1, left / MAX_JUMP_DIVISOR));
  }
}
