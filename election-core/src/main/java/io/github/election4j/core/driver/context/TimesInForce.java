/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.core.machine.MachineSettings;
import java.time.Duration;

/**
 * A promise length, together with the heartbeat interval and timeouts that are derived from it.
 * Both are published as one value, so that a reader never combines a new promise length with old
 * timeouts, or the reverse.
 */
public record TimesInForce(long promiseNanos, Timing timing) {

  /**
   * Scales the {@code configured} timing to {@code promiseNanos}, in the same way as the state
   * machine.
   */
  public static TimesInForce of(long promiseNanos, Timing configured, MachineSettings settings) {
    return new TimesInForce(
        promiseNanos,
        new Timing(
            Duration.ofNanos(heartbeatNanos(promiseNanos, configured, settings)),
            stretched(configured.minElectionTimeout(), promiseNanos, settings),
            stretched(configured.maxElectionTimeout(), promiseNanos, settings),
            stretched(configured.rpcTimeout(), promiseNanos, settings)));
  }

  /**
   * Returns the heartbeat interval for {@code promiseNanos}. The result is at least the configured
   * interval, although the state machine's {@code settings} have a slightly shorter interval (see
   * {@code GroupDriver.machineSettings}).
   */
  public static long heartbeatNanos(
      long promiseNanos, Timing configured, MachineSettings settings) {
    return Math.max(
        configured.heartbeatInterval().toNanos(), settings.heartbeatNanosFor(promiseNanos));
  }

  private static Duration stretched(Duration time, long promiseNanos, MachineSettings settings) {
    return Duration.ofNanos(settings.stretched(time.toNanos(), promiseNanos));
  }
}
