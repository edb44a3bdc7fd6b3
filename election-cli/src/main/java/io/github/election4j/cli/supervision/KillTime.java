/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.supervision;

import java.time.Duration;

/** When a program gets SIGKILL, and how long the next leader therefore waits after a failover. */
final class KillTime {

  /** How long a program may outlive its member's lease, whatever its grace period. */
  private static final long AFTER_LEASE_NANOS = Duration.ofSeconds(5).toNanos();

  /**
   * The time that a program still gets if its SIGTERM is late, as after a pause of the whole
   * machine. A signal handler may have to release something that would otherwise be held forever,
   * such as a floating address.
   */
  private static final long AFTER_LATE_SIGNAL_NANOS = Duration.ofSeconds(1).toNanos();

  /** Allows for the supervisor's polling, and for the exit of the killed processes. */
  private static final long MARGIN_NANOS = Duration.ofMillis(250).toNanos();

  private KillTime() {}

  /**
   * Returns the time of SIGKILL. All times are values of {@link System#nanoTime}.
   *
   * @param terminatedNanos when the program got SIGTERM
   */
  static long atNanos(long terminatedNanos, Duration grace, long leaseUntilNanos) {
    long allowed = leaseUntilNanos - terminatedNanos + AFTER_LEASE_NANOS;
    return terminatedNanos + Math.min(grace.toNanos(), Math.max(allowed, AFTER_LATE_SIGNAL_NANOS));
  }

  /** Returns the time of SIGKILL for a program whose SIGTERM came after SIGKILL was due. */
  static long afterLateSignalNanos(long terminatedNanos, Duration grace) {
    return terminatedNanos + Math.min(grace.toNanos(), AFTER_LATE_SIGNAL_NANOS);
  }

  /** Returns the time from the end of a lease until that leader's program has exited. */
  static Duration failoverWait(Duration grace) {
    return Duration.ofNanos(Math.min(grace.toNanos(), AFTER_LEASE_NANOS) + MARGIN_NANOS);
  }
}
