/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.event.BeanCreatedEvent;
import io.micronaut.context.event.BeanCreatedEventListener;
import io.micronaut.runtime.Micronaut;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.scheduling.annotation.Scheduled;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.time.Duration;

/** The application around the recipe. */
@Context
class MicronautService {

  private final PeriodicJob report;

  MicronautService(Election election) {
    report = new PeriodicJob(election, "report", Duration.ofHours(1), job -> Console.runJob());
  }

  public static void main(String[] arguments) {
    Console.listen();
    Console.started(Micronaut.run(MicronautService.class, arguments).getBean(Election.class));
  }

  @Scheduled(fixedDelay = "1s")
  void tick() throws Exception {
    report.runIfDue();
    System.out.println(Console.TICK_ENDS);
  }

  @PreDestroy
  void destroy() {
    System.out.println(Console.BEAN_DESTROYED);
  }

  /** Micronaut creates the server after the context has started, and starts it later still. */
  @Singleton
  static class BeforeTheServer implements BeanCreatedEventListener<EmbeddedServer> {

    @Override
    public EmbeddedServer onCreated(BeanCreatedEvent<EmbeddedServer> event) {
      boolean eligible = event.getSource().getBean(Election.class).isEligible();
      System.out.println("before the server: eligible=" + eligible);
      return event.getBean();
    }
  }
}
