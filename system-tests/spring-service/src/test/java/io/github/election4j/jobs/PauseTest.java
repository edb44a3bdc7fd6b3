/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.election4j.Election;
import io.github.election4j.spring.ElectionAutoConfiguration;
import io.github.election4j.testkit.FreePorts;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

@DisplayName("Pausing a Spring context")
@Timeout(120)
class PauseTest {

  /** Spring Boot 4 pauses cached test contexts. Spring Boot 3.5 can only stop a context. */
  private static final boolean CAN_PAUSE =
      ClassUtils.hasMethod(ConfigurableApplicationContext.class, "pause");

  @Test
  @DisplayName(
      "Pausing a Spring context stops the leader's task, and restarting the context runs the task"
          + " again")
  void pauseAndRestart() throws Exception {
    int port = FreePorts.next();
    BlockingQueue<String> steps = new LinkedBlockingQueue<>();
    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(ElectionAutoConfiguration.class)
            .web(WebApplicationType.NONE)
            .run(
                "--election.replicas=127.0.0.1:" + port,
                "--election.task-grace=1m",
                "--spring.main.banner-mode=off",
                "--logging.level.root=off")) {
      Election election = context.getBean(Election.class);
      election.whileLeader(leadership -> {
        steps.add("began");
        try {
          new CountDownLatch(1).await();
        } finally {
          steps.add("ended");
        }
      });
      assertEquals("began", steps.take());

      ConfigurableApplicationContext.class.getMethod(CAN_PAUSE ? "pause" : "stop").invoke(context);
      assertEquals("ended", steps.poll());
      assertFalse(election.isEligible());

      ConfigurableApplicationContext.class
          .getMethod(CAN_PAUSE ? "restart" : "start")
          .invoke(context);
      assertEquals("began", steps.take());
    }
  }
}
