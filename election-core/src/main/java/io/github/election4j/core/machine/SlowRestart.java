/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import java.time.Duration;

/**
 * Defines how long a process may normally be absent during a start or a deployment. A condition
 * that an absent process would explain is first logged at INFO, and causes a warning only after it
 * has lasted for {@link #DURATION}. Start-up times depend on the application and its platform, so
 * the duration is independent of the election timeouts.
 */
public final class SlowRestart {

  /**
   * How long a process may be absent without a warning. If three replicas start one after another
   * and need 30 s each, the first waits one minute for the others. This duration is twice that.
   */
  public static final Duration DURATION = Duration.ofMinutes(2);

  public static final long NANOS = DURATION.toNanos();

  private SlowRestart() {}
}
