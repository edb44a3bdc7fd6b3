/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import io.github.election4j.Schedule;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.event.BeanCreatedEvent;
import io.micronaut.context.event.BeanCreatedEventListener;
import io.micronaut.runtime.Micronaut;
import io.micronaut.runtime.server.EmbeddedServer;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.time.Duration;

/** The application around the recipe. */
@Context
class MicronautService {

  MicronautService(Election election, MicronautReports reports) {
    election.schedule(
        "report", Schedule.fixedDelay(Duration.ofHours(1)), run -> Console.runJob(reports::write));
  }

  public static void main(String[] arguments) throws InterruptedException {
    Console.listen();
    Election election = Micronaut.run(MicronautService.class, arguments).getBean(Election.class);
    Console.started(election);
    // Without a server, nothing else keeps the JVM running.
    election.awaitStop();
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
