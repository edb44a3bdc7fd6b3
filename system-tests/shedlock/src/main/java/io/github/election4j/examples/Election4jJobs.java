/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.spring.LeaderScheduled;
import org.springframework.stereotype.Component;

/** The three jobs with Election4j. */
@Component
class Election4jJobs {

  @LeaderScheduled(cron = "${report.cron}", atLeastOnceWithin = "19s")
  public void report() throws InterruptedException {
    Work.report();
  }

  @LeaderScheduled(cron = "*/2 * * * * *")
  public void cleanUp() throws InterruptedException {
    Work.cleanUp();
  }

  @LeaderScheduled(fixedDelay = 200)
  public void poll() throws InterruptedException {
    Work.poll();
  }
}
