/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.platform.Platform;
import io.github.election4j.core.platform.Scheduler;

/** What the drivers of one process share. */
public record Environment(Platform platform, Scheduler scheduler, CampaignLimiter campaigns) {

  /** Starts a scheduler, which the caller shuts down when the last driver has ended. */
  public static Environment start(Platform platform) {
    Scheduler scheduler = platform.newScheduler();
    return new Environment(
        platform,
        scheduler,
        new CampaignLimiter(platform, scheduler, platform.availableProcessors()));
  }
}
