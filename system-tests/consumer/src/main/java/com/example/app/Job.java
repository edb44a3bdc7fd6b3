/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.app;

import io.github.election4j.Election;
import io.github.election4j.Schedule;
import java.time.Duration;

/** One replica with a scheduled job. The variable {@code ELECTION_REPLICAS} lists the replicas. */
public final class Job {

  private Job() {}

  /** Runs until the process is ended. */
  public static void main(String[] arguments) throws InterruptedException {
    Election election =
        Election.builderFrom(System.getenv(), "election").transport("socket").start();
    election.schedule(
        "report",
        Schedule.every(Duration.ofMillis(200)),
        run -> System.out.println("Wrote a report in term " + run.term()));
    election.awaitStop();
  }
}
