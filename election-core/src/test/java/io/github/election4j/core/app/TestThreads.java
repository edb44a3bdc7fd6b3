/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.app;

import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.platform.Platform;
import io.github.election4j.core.platform.Scheduler;
import io.github.election4j.core.platform.ThreadLimiter;
import io.github.election4j.internal.engine.ElectionPlan.UserThreads;
import io.github.election4j.testkit.Await;
import java.time.Duration;

/** The threads of one election, on a scheduler of their own. */
public record TestThreads(Scheduler scheduler, MemberLog log, ElectionThreads threads) {

  public static TestThreads on(Platform platform) {
    return on(platform, UserThreads.VIRTUAL);
  }

  public static TestThreads on(Platform platform, UserThreads kind) {
    Scheduler scheduler = platform.newScheduler();
    MemberLog log = MemberLog.beforeStart("g", "a");
    ThreadLimiter limiter = new ThreadLimiter(platform, "dispatcher", 1, Duration.ofMillis(10));
    return new TestThreads(
        scheduler,
        log,
        new ElectionThreads(platform, scheduler, limiter, log, kind, scheduler::shutdown));
  }

  /** Fails unless all threads end. */
  public void shutdown() {
    threads.shutdown();
    Await.until("all threads have ended", () -> threads.running().isEmpty(), threads::running);
  }
}
