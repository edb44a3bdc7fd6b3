/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Activation;
import io.github.election4j.ElectionSettings;
import java.time.Duration;

/** The settings for the rules, in nanoseconds. */
public record MachineSettings(
    Timing timing,
    long promiseNanos,
    double maxClockDrift,
    int minimumQuorum,
    Activation activation) {

  /**
   * The timeouts. A leader hands over to a voter of higher priority that has replied without a gap
   * for {@code yieldNanos}; 0 means never.
   */
  public record Timing(
      long heartbeatNanos,
      long minElectionNanos,
      long maxElectionNanos,
      long handOverNanos,
      long yieldNanos) {}

  /** For a leader that never yields. */
  public static MachineSettings of(ElectionSettings settings) {
    return of(settings, Duration.ZERO);
  }

  /** For a leader that yields to a voter of higher priority after it has answered for so long. */
  public static MachineSettings of(ElectionSettings settings, Duration yieldAfter) {
    return new MachineSettings(
        new Timing(
            settings.timing().heartbeatInterval().toNanos(),
            settings.timing().minElectionTimeout().toNanos(),
            settings.timing().maxElectionTimeout().toNanos(),
            settings.handOver().taskGrace().plus(settings.timing().maxElectionTimeout()).toNanos(),
            yieldAfter.toNanos()),
        settings.lease().promise().toNanos(),
        settings.lease().maxClockDrift(),
        settings.minimumQuorum(),
        settings.lease().activation());
  }

  /** The length of the lease that a promise gives. */
  public long leaseNanos() {
    return Lease.lengthNanos(promiseNanos, maxClockDrift);
  }
}
