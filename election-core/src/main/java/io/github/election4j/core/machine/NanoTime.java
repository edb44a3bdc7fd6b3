/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

/** Compares readings of a monotonic clock by their difference, because the clock may overflow. */
final class NanoTime {

  private NanoTime() {}

  static boolean isDue(long momentNanos, long nowNanos) {
    return nowNanos - momentNanos >= 0;
  }

  static long earlier(long one, long other) {
    return one - other <= 0 ? one : other;
  }

  static long later(long one, long other) {
    return one - other >= 0 ? one : other;
  }
}
