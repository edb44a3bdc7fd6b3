/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

import io.github.election4j.Election;
import java.time.Duration;

/** Runs the job under Election4j, with the manifest's variables and otherwise the defaults. */
final class ElectionReport {

  private ElectionReport() {}

  public static void main(String[] arguments) throws Exception {
    Job.starting();
    Election election = Election.builderFrom(System.getenv(), "election").start();
    election.whileLeader(first -> {
      while (election.runJobIfLeader("report", leadership -> Job.mark(leadership.term()))) {
        Thread.sleep(Job.PERIOD_MILLIS);
      }
    });
    election.awaitLeader(Duration.ofDays(1));
    Job.knowsLeader();
    election.awaitStop();
  }
}
