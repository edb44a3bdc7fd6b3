/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.testkit;

import io.github.election4j.Activation;
import io.github.election4j.Election;
import io.github.election4j.ElectionSettings;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.MessageLimit;
import io.github.election4j.internal.engine.ElectionPlan;

/** Settings for tests that create a state machine or a driver without a builder. */
public final class TestSettings {

  /** The fixed timeouts of {@link Timing#LOCAL}, a lease of 150 ms, and no shutdown hook. */
  public static final ElectionSettings LOCAL =
      Election.builder().timing(Timing.LOCAL).handOverOnShutdown(false).settings();

  /** A {@code minimumFounders} that lets a majority of any list bootstrap a cluster. */
  public static final int MAJORITY = ElectionPlan.QUORUM_OF_FOUNDERS;

  private TestSettings() {}

  /** See {@link TestPlan#exactMachineSettings}. */
  public static MachineSettings machine(ElectionSettings settings) {
    return TestPlan.of(settings).exactMachineSettings();
  }

  /** Returns settings whose timeouts are never stretched, for a member that needs all founders. */
  public static MachineSettings fixed(
      MachineSettings.Timing timing,
      long promiseNanos,
      double maxClockDrift,
      int minimumQuorum,
      Activation activation) {
    return new MachineSettings(
        timing,
        promiseNanos,
        maxClockDrift,
        minimumQuorum,
        activation,
        promiseNanos,
        MessageLimit.NONE,
        ElectionPlan.ALL_FOUNDERS);
  }

  public static MachineSettings withTiming(
      MachineSettings settings, MachineSettings.Timing timing) {
    return copy(settings, timing, settings.messageLimit(), settings.minimumFounders());
  }

  public static MachineSettings withLimit(MachineSettings settings, MessageLimit limit) {
    return copy(settings, settings.timing(), limit, settings.minimumFounders());
  }

  public static MachineSettings withMinimumFounders(MachineSettings settings, int count) {
    return copy(settings, settings.timing(), settings.messageLimit(), count);
  }

  private static MachineSettings copy(
      MachineSettings settings, MachineSettings.Timing timing, MessageLimit limit, int founders) {
    return new MachineSettings(
        timing,
        settings.promiseNanos(),
        settings.maxClockDrift(),
        settings.minimumQuorum(),
        settings.activation(),
        settings.maxPromiseNanos(),
        limit,
        founders);
  }
}
