/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static java.util.Objects.requireNonNull;

import java.time.Duration;

/**
 * A task's failure policy: see {@link Election#whileLeader(LeadershipTask, OnFailure)}. Immutable.
 *
 * <p>Both the retry policy and the resign policy use exponential backoff. The delay begins at
 * {@link #first()}, and doubles with each failure up to {@link #max()}. After a run that has lasted
 * for {@code max()}, the delay is reset to {@code first()}.
 *
 * <p>Under both policies the task later runs from its beginning, so it repeats all earlier steps. A
 * run that fails must release what it has acquired: see {@link
 * Election#whileLeader(LeadershipTask)}.
 *
 * @since 0.1
 */
public final class OnFailure {

  private static final Duration LONGEST = Duration.ofDays(365);

  private final boolean resigns;
  private final Duration first;
  private final Duration max;

  private OnFailure(boolean resigns, Duration first, Duration max) {
    requireNonNull(first, "first");
    requireNonNull(max, "max");
    if (!first.isPositive() || max.compareTo(first) < 0 || max.compareTo(LONGEST) > 0) {
      throw new IllegalArgumentException(
          "first is %s and max is %s; expected 0 < first <= max <= 365 days"
              .formatted(Faults.show(first), Faults.show(max)));
    }
    this.resigns = resigns;
    this.first = first;
    this.max = max;
  }

  /**
   * Returns a {@linkplain #retry(Duration, Duration) retry policy} whose delay grows from 1 second
   * to 30 seconds.
   *
   * @return the policy
   */
  public static OnFailure retry() {
    return retry(Duration.ofSeconds(1), Duration.ofSeconds(30));
  }

  /**
   * Returns a policy under which the member keeps leading, and runs the task again after the delay.
   * This policy suits failures that affect all members, such as a database that is down. If the
   * member becomes the leader again in a new term, the task starts immediately.
   *
   * @param first the delay after the first failure
   * @param max the longest delay
   * @return the policy
   * @throws IllegalArgumentException unless {@code 0 < first <= max <= 365 days}
   */
  public static OnFailure retry(Duration first, Duration max) {
    return new OnFailure(false, first, max);
  }

  /**
   * Returns a {@linkplain #resign(Duration, Duration) resign policy} whose delay grows from 30
   * seconds to 5 minutes.
   *
   * @return the policy
   */
  public static OnFailure resign() {
    return resign(Duration.ofSeconds(30), Duration.ofMinutes(5));
  }

  /**
   * Returns a policy under which the member hands over, and is not {@linkplain
   * Election#isEligible() eligible} during the delay. This policy suits failures that affect a
   * single machine, such as a lost mount. If the task fails on all members, there is no active
   * leader until one member's delay has passed.
   *
   * @param first the delay after the first failure
   * @param max the longest delay
   * @return the policy
   * @throws IllegalArgumentException unless {@code 0 < first <= max <= 365 days}
   */
  public static OnFailure resign(Duration first, Duration max) {
    return new OnFailure(true, first, max);
  }

  /**
   * Returns whether the member gives up the leadership when the task fails.
   *
   * @return true for a resign policy; false if the member remains the leader and runs the task
   *     again
   */
  public boolean resigns() {
    return resigns;
  }

  /**
   * Returns the delay after the first failure.
   *
   * @return a positive duration
   */
  public Duration first() {
    return first;
  }

  /**
   * Returns the longest delay.
   *
   * @return at least {@link #first()}
   */
  public Duration max() {
    return max;
  }

  @Override
  public String toString() {
    return "%s(%s, %s)".formatted(resigns ? "resign" : "retry", first, max);
  }
}
