/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.driver.peers.RequestLimiter;
import io.github.election4j.core.driver.timeouts.DelayTracker;
import io.github.election4j.core.platform.Platform;
import io.github.election4j.core.platform.Scheduler;
import java.time.Duration;

/**
 * The services that all {@link GroupDriver}s of a process share.
 *
 * @param questions limits the questions of {@link ServiceAddresses} to each leader
 */
public record Environment(
    Platform platform,
    Scheduler scheduler,
    RequestLimiter campaigns,
    RequestLimiter questions,
    DelayTracker delays) {

  private static final int CAMPAIGNS_PER_PROCESSOR = 4;

  /**
   * A process with thousands of groups learns all their leaders at once. Without a limit it would
   * start a worker for each question, and could exceed the 256 requests that a peer allows on a
   * connection by default, which include votes and heartbeats.
   */
  static final int MAX_QUESTIONS = 16;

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
        new RequestLimiter(scheduler, CAMPAIGNS_PER_PROCESSOR * platform.availableProcessors()),
        new RequestLimiter(scheduler, MAX_QUESTIONS),
        new DelayTracker(delayPeriod));
  }
}
