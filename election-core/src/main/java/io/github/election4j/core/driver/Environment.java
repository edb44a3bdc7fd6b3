/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.driver.peers.CampaignLimiter;
import io.github.election4j.core.driver.timeouts.DelayTracker;
import io.github.election4j.core.platform.Platform;
import io.github.election4j.core.platform.Scheduler;
import java.time.Duration;

/** What the drivers of one process share. */
public record Environment(
    Platform platform, Scheduler scheduler, CampaignLimiter campaigns, DelayTracker delays) {

  /** Starts a scheduler, which the caller shuts down when the last driver has ended. */
  public static Environment start(Platform platform) {
    return start(platform, DelayTracker.DEFAULT_PERIOD);
  }

  /**
   * Remembers delays for another period, so that a simulation of some seconds sees the times
   * shrink.
   */
  public static Environment start(Platform platform, Duration delayPeriod) {
    Scheduler scheduler = platform.newScheduler();
    return new Environment(
        platform,
        scheduler,
        new CampaignLimiter(scheduler, platform.availableProcessors()),
        new DelayTracker(delayPeriod));
  }
}
