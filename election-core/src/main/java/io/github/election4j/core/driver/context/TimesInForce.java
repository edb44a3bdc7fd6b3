/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.core.machine.MachineSettings;
import java.time.Duration;

/**
 * A length of the promise, and the times that belong to it. They are published as one value, so a
 * reader never combines the promise of one moment with the timeouts of another.
 */
public record TimesInForce(long promiseNanos, Timing timing) {

  /** Stretches the {@code configured} times as the machine does for {@code promiseNanos}. */
  public static TimesInForce of(long promiseNanos, Timing configured, MachineSettings settings) {
    return new TimesInForce(
        promiseNanos,
        new Timing(
            Duration.ofNanos(heartbeatNanos(promiseNanos, configured, settings)),
            stretched(configured.minElectionTimeout(), promiseNanos, settings),
            stretched(configured.maxElectionTimeout(), promiseNanos, settings),
            stretched(configured.rpcTimeout(), promiseNanos, settings)));
  }

  /** The machine's configured interval is a little shorter: see {@code ElectionTimer}. */
  public static long heartbeatNanos(
      long promiseNanos, Timing configured, MachineSettings settings) {
    return Math.max(
        configured.heartbeatInterval().toNanos(), settings.heartbeatNanosFor(promiseNanos));
  }

  private static Duration stretched(Duration time, long promiseNanos, MachineSettings settings) {
    return Duration.ofNanos(settings.stretched(time.toNanos(), promiseNanos));
  }
}
