/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.timeouts;

import io.github.election4j.core.machine.MachineSettings;
import java.util.concurrent.TimeUnit;

/**
 * Chooses the length of the promise that fits a delay (design, section 7 rule 2, Near misses).
 * Immutable and pure. Safety does not depend on the choice.
 *
 * <p>The result is the shortest promise that tolerates the delay plus a margin. It grows in steps
 * of a third of the configured promise, or of 100 ms if that is less. The margin is four steps, and
 * at most three times the delay.
 *
 * <p>Each process chooses the promise from its own delays, so a successor that has seen no delay
 * begins with the configured promise. A member whose round trip exceeds half of the configured
 * lease can therefore lose its first term. With the timing {@code LOCAL}, so can a JVM that is
 * still loading classes.
 */
final class StretchRule {

  /** A promise grows by whole steps, because each change interrupts the repeated heartbeats. */
  private static final int STEPS_PER_PROMISE = 3;

  /** Without this limit, any near miss would stretch a lease of 1 s to the default ceiling. */
  private static final long MAX_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * A stretched lease tolerates so much more than the longest delay, because the next one may be
   * longer. A margin in proportion to the delay scores worse: it is too small after the first short
   * delays of a load, and larger than needed after its long ones.
   */
  private static final int MARGIN_STEPS = 4;

  /**
   * The margin is at most so many times the delay, so the least near miss slows a failover little.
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

  /** Whether a delay takes more than half of what the configured lease tolerates. */
  boolean isNearMiss(long delayNanos) {
    return delayNanos > normalDelayNanos;
  }

  boolean isBeyondCeiling(long delayNanos) {
    return delayNanos > settings.toleratedNanos(settings.maxPromiseNanos());
  }

  /** The shortest promise that tolerates a delay with the margin, or else the ceiling. */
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
