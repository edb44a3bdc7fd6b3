/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jobs;

import io.github.election4j.Election;
import io.github.election4j.spring.ElectionAutoConfiguration;
import io.github.election4j.spring.LeaderScheduled;
import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.PriorityOrdered;

/** A service whose own shutdown hook closes the pool that its job uses. */
@ImportAutoConfiguration(ElectionAutoConfiguration.class)
public class PoolService {

  private static final CountDownLatch POOL_CLOSED = new CountDownLatch(1);

  public static void main(String[] arguments) {
    Runtime.getRuntime().addShutdownHook(new Thread(POOL_CLOSED::countDown));
    SpringApplication application = new SpringApplication(PoolService.class);
    application.setWebApplicationType(WebApplicationType.NONE);
    application.addListeners(new LateHandOver());
    application.run(arguments);
  }

  @LeaderScheduled(fixedRateString = "36500d", atLeastOnceWithin = "36500d")
  void export() throws InterruptedException, IOException {
    if (POOL_CLOSED.getCount() > 0) {
      System.out.println("> running");
    }
    POOL_CLOSED.await();
    throw new IOException("the pool is closed");
  }

  /** Delays Spring's shutdown hook, so that the job throws before the hand-over begins. */
  static class LateHandOver implements ApplicationListener<ContextClosedEvent>, PriorityOrdered {
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
      Election election = event.getApplicationContext().getBean(Election.class);
      Await.until("the run ends", () -> election.jobs().getFirst().lastOutcome().isPresent());
      System.out.println(
          "> "
              + election.jobs().getFirst().lastOutcome().orElseThrow()
              + ", leads "
              + election.isLeader());
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }
  }
}
