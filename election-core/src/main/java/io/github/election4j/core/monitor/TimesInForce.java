/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.StretchRule;

/**
 * The monitor's thresholds that follow the times in force. With the configured ones a healthy
 * cluster would cause warnings as soon as it has stretched its times. For any thread.
 */
final class TimesInForce {

  /**
   * A peer or leader causes a warning when it is silent for this many longest election timeouts.
   * Several elections, or the restart of a process, fit into that time.
   */
  private static final int LONG_SILENCE_TIMEOUTS = 10;

  /** With stretched times, a missing leader causes a warning after this many of those timeouts. */
  private static final int STRETCHED_NO_LEADER_TIMEOUTS = 3;

  private final long configuredSilenceNanos;
  private final MachineSettings settings;
  private final StretchRule rule;
  private volatile Timing timing;

  TimesInForce(MachineSettings settings, Timing configured) {
    this.settings = settings;
    rule = new StretchRule(settings);
    timing = configured;
    configuredSilenceNanos = LONG_SILENCE_TIMEOUTS * configured.maxElectionTimeout().toNanos();
  }

  void set(Timing inForce) {
    timing = inForce;
  }

  long longSilenceNanos() {
    return LONG_SILENCE_TIMEOUTS * timing.maxElectionTimeout().toNanos();
  }

  /** The silence of a leader that causes a warning. Ten timeouts at the ceiling would be 40 s. */
  long longLeaderSilenceNanos() {
    return Math.max(
        configuredSilenceNanos,
        STRETCHED_NO_LEADER_TIMEOUTS * timing.maxElectionTimeout().toNanos());
  }

  /** How late a reply may be before the lease from the heartbeat before ends. */
  long toleratedNanos() {
    return rule.toleratedNanos(promiseNanos(timing));
  }

  /** The same for the configured times, which is the least that {@link #toleratedNanos} returns. */
  long leastToleratedNanos() {
    return rule.toleratedNanos(settings.promiseNanos());
  }

  /** The promise that belongs to stretched times. */
  long promiseNanos(Timing stretched) {
    double factor =
        (double) stretched.minElectionTimeout().toNanos() / settings.timing().minElectionNanos();
    return Math.round(factor * settings.promiseNanos());
  }

  boolean isAboveCeiling(long promiseNanos) {
    return promiseNanos > settings.maxPromiseNanos();
  }

  Timing timing() {
    return timing;
  }
}
