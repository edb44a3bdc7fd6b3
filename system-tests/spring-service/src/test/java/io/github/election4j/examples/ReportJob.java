/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.ScheduledRun;
import io.github.election4j.spring.LeaderScheduled;
import java.io.IOException;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** A job that only the leader runs. */
@Component
@Profile("!guarded")
record ReportJob(Reports reports) {

  @LeaderScheduled(fixedDelayString = "${report.period}")
  void run(ScheduledRun run) throws IOException {
    reports.write(run.term());
  }
}
