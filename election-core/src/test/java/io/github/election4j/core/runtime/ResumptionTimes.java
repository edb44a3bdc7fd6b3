/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.ElectionSettings;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.core.testkit.TestSettings;
import java.time.Duration;

/** The settings of the resumption tests, and a pause that outlasts the lease in those settings. */
final class ResumptionTimes {

  static final Duration HEARTBEAT = Duration.ofMillis(125);
  static final Duration PROMISE = Duration.ofSeconds(2);
  static final Duration PAUSE = Duration.ofSeconds(5);
  static final ElectionSettings SETTINGS =
      TestPlan.local()
          .timing(new ElectionSettings.Timing(HEARTBEAT, PROMISE, PROMISE.plusNanos(2), HEARTBEAT))
          .lease(new ElectionSettings.Lease(PROMISE, 0.1, TestSettings.LOCAL.lease().activation()))
          .settings();

  private ResumptionTimes() {}
}
