/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.testkit;

import io.github.election4j.internal.engine.StartOptions;
import java.time.Duration;

/** {@link StartOptions} that differ from the defaults in the values that tests vary. */
public final class TestOptions {

  private TestOptions() {}

  public static StartOptions stretchingUpTo(Duration stretchUpTo) {
    return of(Duration.ZERO, stretchUpTo, false);
  }

  public static StartOptions of(
      Duration yieldAfter, Duration stretchUpTo, boolean firstTermFromClock) {
    StartOptions defaults = StartOptions.DEFAULTS;
    return new StartOptions(
        yieldAfter,
        stretchUpTo,
        defaults.jobGrace(),
        defaults.eligible(),
        firstTermFromClock,
        defaults.wording(),
        defaults.replica());
  }
}
