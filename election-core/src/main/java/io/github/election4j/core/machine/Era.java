/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.wire.WireLimits;

/**
 * Terms are divided into eras, and a recovery begins the next one (design, section 5 rule 15,
 * Recovery). No cluster uses up the terms of an era. So the fencing tokens of a lost cluster are
 * lower than those of the recovered one. 2^22 recoveries are possible.
 */
public final class Era {

  private static final int BITS = 40;

  /** The last era with elections, because the highest term begins no other. */
  static final int LAST = (int) (WireLimits.MAX_TERM >> BITS) - 1;

  /** One message may advance the term by at most the era's remaining terms divided by this. */
  private static final long MAX_JUMP_DIVISOR = 1_000_000;

  /** The highest first term from the clock: half of the first era, which is the year 2144. */
  static final long MAX_CLOCK_TERM = 1L << (BITS - 1);

  private Era() {}

  /** The term for a time of the wall clock (design, section 8 rule 6, Terms keep rising). */
  static long termAt(long wallMillis) {
    return Math.clamp(wallMillis / 10, 0, MAX_CLOCK_TERM);
  }

  /** The era of a term; the first is 0. */
  static int of(long term) {
    return (int) (term >> BITS);
  }

  static long firstTerm(int era) {
    return (long) era << BITS;
  }

  public static boolean isSame(long term, long other) {
    return term >> BITS == other >> BITS;
  }

  /** The first term of the next era; it may be above the highest possible term. */
  static long firstOfNext(long term) {
    return ((term >> BITS) + 1) << BITS;
  }

  /** How many terms of its era can still begin after a term. The last one never begins. */
  static long leftAfter(long term) {
    long last = Math.min(firstOfNext(term) - 1, WireLimits.MAX_TERM);
    return Math.max(0, last - 1 - term);
  }

  /**
   * The highest term that a node of this term adopts at once (design, section 3 rule 8, Bounds).
   */
  public static long highestPlausible(long term) {
    long left = leftAfter(term);
    return term + Math.min(left, Math.max(1, left / MAX_JUMP_DIVISOR));
  }
}
