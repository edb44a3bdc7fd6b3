/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import java.time.Duration;

/**
 * How long a process may be missing during a start or a deployment. A state that a missing process
 * explains is logged at INFO, and causes a warning only when it has lasted this long. The time
 * depends on the application and its platform, so it does not follow the election timeouts.
 */
public final class SlowRestart {

  /** Three services that take 30 s each can start one after another in half of this time. */
  public static final Duration DURATION = Duration.ofMinutes(2);

  public static final long NANOS = DURATION.toNanos();

  private SlowRestart() {}
}
