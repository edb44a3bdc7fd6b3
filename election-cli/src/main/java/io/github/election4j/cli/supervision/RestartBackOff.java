/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.supervision;

import java.time.Duration;

/**
 * Computes how long a member remains ineligible in a group after the leader's program has failed on
 * that member.
 */
final class RestartBackOff {

  /**
   * The first delay, which is long enough for the other members to try running the program. If the
   * program keeps failing in a three-member cluster, the program is started 9 times in the first
   * minute.
   */
  private static final Duration FIRST = Duration.ofSeconds(10);

  /**
   * The first delay if no other member can take over. A longer delay would only prolong the outage.
   */
  private static final Duration FIRST_ALONE = Duration.ofSeconds(1);

  private static final Duration MAX = Duration.ofMinutes(5);

  /** A run of at least this duration is considered successful, and resets the back-off. */
  private static final Duration GOOD_RUN = Duration.ofMinutes(1);

  /**
   * The most recent delay. The field is volatile, because successive runs of the program are
   * handled by different threads.
   */
  private volatile Duration latest = Duration.ZERO;

  /**
   * Resets the back-off if the run lasted at least {@link #GOOD_RUN}. Called at the end of every
   * run, before {@link #afterFailure}.
   */
  void onRunEnded(Duration ran) {
    if (ran.compareTo(GOOD_RUN) >= 0) {
      latest = Duration.ZERO;
    }
  }

  Duration afterFailure(boolean alone) {
    Duration doubled = latest.multipliedBy(2);
    Duration next = doubled.isZero() ? (alone ? FIRST_ALONE : FIRST) : doubled;
    latest = next.compareTo(MAX) < 0 ? next : MAX;
    return latest;
  }
}
