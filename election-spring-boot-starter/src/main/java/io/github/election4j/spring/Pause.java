/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.Election;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps a member from leading while its context is stopped or paused. The member stays open and
 * votes, because beans have injected it and a closed member cannot start again.
 */
record Pause(Election election, boolean wasEligible) {

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /**
   * Blocks until the tasks and jobs have ended or their grace is over, because Spring next stops
   * the beans that they use. An interrupt ends the wait.
   */
  static Pause begin(Election election) {
    // isEligible() is also false for a while after a task has failed, which must not be restored.
    boolean wasEligible = !isSet(election, "not-eligible-application", !election.isEligible());
    election.eligible(false);
    while (isSet(election, "task-working", false)
        && election.health().live()
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(POLL_NANOS);
    }
    return new Pause(election, wasEligible);
  }

  /** An application's own implementation of {@code Election} may lack these gauges. */
  private static boolean isSet(Election election, String gauge, boolean otherwise) {
    Long value = election.namedCounters().byName().get(gauge);
    return value == null ? otherwise : value == 1;
  }

  void end() {
    if (wasEligible) {
      election.eligible(true);
    }
  }
}
