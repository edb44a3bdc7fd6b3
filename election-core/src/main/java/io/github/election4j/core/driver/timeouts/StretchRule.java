/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.timeouts;

import io.github.election4j.core.machine.MachineSettings;
import java.util.concurrent.TimeUnit;

/**
 * Chooses the promise length that suits a delay (design, section 7 rule 2, Near misses). Immutable
 * and free of side effects. Safety does not depend on the choice.
 *
 * <p>The result is the shortest promise whose lease tolerates the delay plus a margin. The promise
 * grows in steps of a third of the configured promise, or of 100 ms if that is less. The margin is
 * four steps, but at most three times the delay.
 *
 * <p>Each process chooses the promise from its own delays, so a new leader that has seen no delay
 * begins with the configured promise. A member whose round trip exceeds half of the configured
 * lease can therefore lose the leadership in its first term. With the timing {@code LOCAL}, the
 * same can happen to a JVM that is still loading classes.
 */
final class StretchRule {

  /**
   * The promise grows in steps of a third of its configured length, rather than continuously,
   * because each change interrupts the repeated heartbeats.
   */
  private static final int STEPS_PER_PROMISE = 3;

  /**
   * The largest step by which the promise grows. Without this limit, even the shortest delay that
   * counts would lengthen a lease of 1 s to the default maximum.
   */
  private static final long MAX_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * A lengthened lease tolerates the longest recent delay plus this many steps, because the next
   * delay may be longer. A margin proportional to the delay performs worse: it is too small after
   * the first short delays of a period of load, and needlessly large after the long delays.
   */
  private static final int MARGIN_STEPS = 4;

  /**
   * The margin is at most this multiple of the delay, so that a short delay slows down failovers
   * only slightly.
   */
  private static final int MAX_MARGIN_FACTOR = 3;

  private final MachineSettings settings;
  private final long stepNanos;
  private final long normalDelayNanos;

  StretchRule(MachineSettings settings) {
    this.settings = settings;
    stepNanos = Math.min(Math.ceilDiv(settings.promiseNanos(), STEPS_PER_PROMISE), MAX_STEP_NANOS);
    normalDelayNanos = settings.leastToleratedNanos() / 2;
  }

  /** Whether a delay exceeds half of the longest delay that the configured lease tolerates. */
  boolean isNearMiss(long delayNanos) {
    return delayNanos > normalDelayNanos;
  }

  boolean isBeyondCeiling(long delayNanos) {
    return delayNanos > settings.toleratedNanos(settings.maxPromiseNanos());
  }

  /**
   * Returns the shortest promise whose lease tolerates {@code delayNanos} plus the margin, but at
   * most the maximum promise.
   */
  long promiseFor(long delayNanos) {
    long marginNanos = Math.min(MARGIN_STEPS * stepNanos, MAX_MARGIN_FACTOR * delayNanos);
    long promise = settings.promiseNanos();
    while (isNearMiss(delayNanos)
        && promise < settings.maxPromiseNanos()
        && settings.toleratedNanos(promise) < delayNanos + marginNanos) {
      promise = Math.min(promise + stepNanos, settings.maxPromiseNanos());
    }
    return promise;
  }
}
