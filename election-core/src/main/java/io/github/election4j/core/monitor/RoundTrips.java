/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import io.github.election4j.PeerStatus.RoundTrip;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The round-trip times of one peer: the latest, a moving average, and the worst of about a minute.
 * Every beat writes here, so there is no lock and no allocation, and two replies at the same moment
 * may count as one.
 */
final class RoundTrips {

  /** The worst time is kept in buckets of this length, which expire one by one. */
  private static final long BUCKET_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Those of a minute, and the one that has just begun. */
  private static final int BUCKETS = 7;

  /** A new time has this fraction of the weight, as in TCP (RFC 6298, section 2). */
  private static final int SMOOTHING_DIVISOR = 8;

  /** Negative before the first reply. Written last, so that a reader sees the other fields. */
  private volatile long latestNanos = -1;

  private long smoothedNanos;

  /** A copy of the present bucket, so that most replies touch no array. */
  private long bucket = Long.MIN_VALUE;

  private long worstInBucketNanos;

  /** A ring of buckets: the number of each since the origin of the clock, and its worst time. */
  private final AtomicLongArray bucketNumbers = new AtomicLongArray(BUCKETS);

  private final AtomicLongArray worstNanos = new AtomicLongArray(BUCKETS);

  void record(long tookNanos, long nowNanos) {
    smoothedNanos =
        latestNanos < 0
            ? tookNanos
            : smoothedNanos + (tookNanos - smoothedNanos) / SMOOTHING_DIVISOR;
    long present = Math.floorDiv(nowNanos, BUCKET_NANOS);
    if (present != bucket || tookNanos > worstInBucketNanos) {
      bucket = present;
      worstInBucketNanos = tookNanos;
      worstNanos.set(Math.floorMod(present, BUCKETS), tookNanos);
      bucketNumbers.set(Math.floorMod(present, BUCKETS), present);
    }
    latestNanos = Math.max(0, tookNanos);
  }

  /** Empty before the first reply. */
  Optional<RoundTrip> snapshot(long nowNanos) {
    return latestNanos >= 0
        ? Optional.of(
            new RoundTrip(
                Duration.ofNanos(latestNanos),
                Duration.ofNanos(smoothedNanos),
                Duration.ofNanos(worstOfMinute(nowNanos))))
        : Optional.empty();
  }

  private long worstOfMinute(long nowNanos) {
    long oldest = Math.floorDiv(nowNanos, BUCKET_NANOS) - BUCKETS + 1;
    long worst = 0;
    for (int i = 0; i < BUCKETS; i++) {
      if (bucketNumbers.get(i) >= oldest) {
        worst = Math.max(worst, worstNanos.get(i));
      }
    }
    return worst;
  }
}
