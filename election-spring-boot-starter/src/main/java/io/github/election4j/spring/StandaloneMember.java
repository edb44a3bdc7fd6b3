/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.Election;
import io.github.election4j.ElectionEvent;
import io.github.election4j.internal.log.Loggers;
import io.github.election4j.transport.inmemory.ManualElection;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.util.ClassUtils;

/**
 * The member of {@code election.standalone}. It leads whenever it is eligible, and has no port and
 * no lease, so neither a second test context nor a debugger disturbs it.
 */
final class StandaloneMember {

  private StandaloneMember() {}

  /** Returns a member that is not eligible yet. */
  static Election start(Duration taskGrace, boolean platformThreads) {
    Loggers.get("io.github.election4j.spring")
        .log(
            System.Logger.Level.WARNING,
            "No election runs, because election.standalone is true. This process leads, and so does"
                + " every other process with this property. Use it only for development and"
                + " tests.");
    ManualElection election =
        new ManualElection(EnvironmentProperties.STANDALONE, taskGrace, platformThreads);
    election.eligible(false);
    election.grant();
    if (ClassUtils.isPresent("org.crac.Core", StandaloneMember.class.getClassLoader())) {
      CheckpointGuard.protect(election);
    }

    // Only a further grant() makes a ManualElection retry a failed task, or lead after resigning.
    ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("election-standalone").daemon().factory());
    ScheduledFuture<?> grants =
        timer.scheduleWithFixedDelay(election::grant, 1, 1, TimeUnit.SECONDS);
    election.addListener((time, event) -> {
      if (event instanceof ElectionEvent.Stopped) {
        grants.cancel(false);
        timer.shutdown();
      }
    });
    return election;
  }
}
