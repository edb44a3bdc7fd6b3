/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import io.github.election4j.core.driver.context.PublishedView;
import io.github.election4j.core.machine.Lease;
import java.time.Duration;
import java.util.Optional;

/**
 * The shortest time that was left of the lease at a renewal, in the latest leadership. It takes no
 * lock, so of two renewals at the same moment one may not count.
 */
public final class LeaseMargin implements PublishedView.LeaseListener {

  private static final long NOT_RENEWED = Long.MAX_VALUE;

  private volatile long smallestNanos = NOT_RENEWED;

  @Override
  public void onLease(Lease before, Lease after, long nowNanos) {
    if (after.held() && !before.held()) {
      smallestNanos = NOT_RENEWED;
    } else if (before.held() && !after.equals(before)) {
      long leftNanos = Math.max(0, before.untilNanos() - nowNanos);
      // A lease that was given up in time says nothing about the margin. One that has expired does.
      if (after.held() || leftNanos == 0) {
        smallestNanos = Math.min(smallestNanos, leftNanos);
      }
    }
  }

  Optional<Duration> smallest() {
    long nanos = smallestNanos;
    return nanos == NOT_RENEWED ? Optional.empty() : Optional.of(Duration.ofNanos(nanos));
  }
}
