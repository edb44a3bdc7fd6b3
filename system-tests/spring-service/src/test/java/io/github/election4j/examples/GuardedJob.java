/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import org.springframework.context.annotation.Profile;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The work of {@link ReportJob} on Spring's scheduler, which must not stop before the member. */
@Component
@Profile("guarded")
@EnableScheduling
record GuardedJob(Election election, Reports reports) {

  @Scheduled(fixedDelayString = "${report.period}")
  void run() throws Exception {
    election.runJobIfLeader("report", leadership -> reports.write(leadership.term()));
  }
}
