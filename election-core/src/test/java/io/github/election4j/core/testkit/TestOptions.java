/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.testkit;

import io.github.election4j.internal.engine.StartOptions;
import java.time.Duration;

/** {@link StartOptions} that differ from the defaults in the values that tests vary. */
public final class TestOptions {

  /** A {@code minimumFounders} that lets a majority of any list bootstrap a cluster. */
  public static final int MAJORITY = StartOptions.QUORUM_OF_FOUNDERS;

  private TestOptions() {}

  public static StartOptions stretchingUpTo(Duration stretchUpTo) {
    return of(Duration.ZERO, stretchUpTo, false);
  }

  public static StartOptions of(
      Duration yieldAfter, Duration stretchUpTo, boolean firstTermFromClock) {
    return of(yieldAfter, stretchUpTo, firstTermFromClock, StartOptions.ALL_FOUNDERS);
  }

  public static StartOptions minimumFounders(int count) {
    return of(Duration.ZERO, Duration.ZERO, false, count);
  }

  private static StartOptions of(
      Duration yieldAfter, Duration stretchUpTo, boolean firstTermFromClock, int minimumFounders) {
    StartOptions defaults = StartOptions.DEFAULTS;
    return new StartOptions(
        yieldAfter,
        stretchUpTo,
        defaults.jobGrace(),
        defaults.hookNeedsWork(),
        defaults.eligible(),
        firstTermFromClock,
        minimumFounders,
        defaults.replica());
  }
}
