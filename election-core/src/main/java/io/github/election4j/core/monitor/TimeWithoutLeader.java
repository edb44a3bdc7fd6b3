/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import io.github.election4j.ElectionCounters.Absence;
import java.time.Duration;

/**
 * How long no leader was known.
 *
 * @param ongoing whether none is known now
 * @param sinceNanos when {@code ongoing} changed last
 * @param longestNanos the longest of the periods that have ended
 * @param totalNanos the sum of the periods that have ended
 */
record TimeWithoutLeader(boolean ongoing, long sinceNanos, long longestNanos, long totalNanos) {

  TimeWithoutLeader with(boolean missing, long nowNanos) {
    if (missing == ongoing) {
      return this;
    }
    long length = ongoingNanos(nowNanos);
    return new TimeWithoutLeader(
        missing, nowNanos, Math.max(longestNanos, length), totalNanos + length);
  }

  Absence snapshot(long nowNanos) {
    long length = ongoingNanos(nowNanos);
    return new Absence(
        Duration.ofNanos(length),
        Duration.ofNanos(Math.max(longestNanos, length)),
        Duration.ofNanos(totalNanos + length));
  }

  private long ongoingNanos(long nowNanos) {
    return ongoing ? Math.max(0, nowNanos - sinceNanos) : 0;
  }
}
