/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import io.quarkus.scheduler.Scheduled;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;

/** The application around the recipe. */
@QuarkusMain
@ApplicationScoped
public class QuarkusService implements QuarkusApplication {

  private final Election election;
  private final PeriodicJob report;

  QuarkusService(Election election) {
    this.election = election;
    report = new PeriodicJob(election, "report", Duration.ofHours(1), job -> Console.runJob());
  }

  @Override
  public int run(String... arguments) {
    Console.listen();
    Console.started(election);
    Quarkus.waitForExit();
    return 0;
  }

  @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
  void tick() throws Exception {
    report.runIfDue();
    System.out.println(Console.TICK_ENDS);
  }

  @PreDestroy
  void destroy() {
    System.out.println(Console.BEAN_DESTROYED);
  }
}
