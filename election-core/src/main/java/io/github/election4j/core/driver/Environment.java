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

/** The services that all {@link GroupDriver}s of a process share. */
public record Environment(
    Platform platform,
    Scheduler scheduler,
    CampaignLimiter campaigns,
    QuestionLimiter questions,
    DelayTracker delays) {

  /**
   * Creates an environment with a new scheduler. The caller must shut the scheduler down when the
   * last driver has ended.
   */
  public static Environment start(Platform platform) {
    return start(platform, DelayTracker.DEFAULT_PERIOD);
  }

  /**
   * Like {@link #start(Platform)}, but remembers observed delays for {@code delayPeriod}. With a
   * short period, lengthened timeouts shrink again within a simulation of a few seconds.
   */
  public static Environment start(Platform platform, Duration delayPeriod) {
    Scheduler scheduler = platform.newScheduler();
    return new Environment(
        platform,
        scheduler,
        new CampaignLimiter(scheduler, platform.availableProcessors()),
        new QuestionLimiter(),
        new DelayTracker(delayPeriod));
  }
}
