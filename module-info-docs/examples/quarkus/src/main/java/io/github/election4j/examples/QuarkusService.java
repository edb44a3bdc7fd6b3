/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import io.github.election4j.Schedule;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import java.time.Duration;

/** The application around the recipe. */
@QuarkusMain
@ApplicationScoped
public class QuarkusService implements QuarkusApplication {

  private final Election election;

  QuarkusService(Election election) {
    this.election = election;
  }

  @Override
  public int run(String... arguments) {
    Console.listen();
    Console.started(election);
    Quarkus.waitForExit();
    return 0;
  }

  void scheduleJobs(@Observes Startup event, QuarkusReports reports) {
    election.schedule(
        "report", Schedule.fixedDelay(Duration.ofHours(1)), run -> Console.runJob(reports::write));
  }

  @PreDestroy
  void destroy() {
    System.out.println(Console.BEAN_DESTROYED);
  }
}
