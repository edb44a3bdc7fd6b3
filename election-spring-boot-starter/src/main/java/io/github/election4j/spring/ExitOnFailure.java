/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.Election;
import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionHealth;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.logging.LogFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Ends a service without a web server when its member has failed. Such a service has no probe that
 * would restart it, and other threads may keep it running without its jobs.
 */
final class ExitOnFailure {
  private static final int STATUS = 1;

  /** Two threads can find the failure, and only the first of them logs. */
  private static final AtomicBoolean IS_EXITING = new AtomicBoolean();

  private ExitOnFailure() {}

  /** Does not keep the JVM running. */
  static void watch(Election election, ApplicationContext context) {
    election.addListener((time, event) -> {
      if (event instanceof ElectionEvent.Stopped stopped && stopped.failure().isPresent()) {
        // Not on the listener's thread, for which the close of the context waits.
        Thread.ofPlatform()
            .daemon(false)
            .name("election-exit")
            .start(() -> exit(election, context));
      }
    });
  }

  /** The member has logged why it has failed. */
  static void exit(Election election, ApplicationContext context) {
    if (election.health().condition() == ElectionHealth.Condition.FAILED
        && context instanceof ConfigurableApplicationContext own
        && own.isActive()
        && !isWeb(own)) {
      if (IS_EXITING.compareAndSet(false, true)) {
        LogFactory.getLog(ExitOnFailure.class)
            .error("The application exits, because its member of the election has failed.");
      }
      // The shutdown hook of Spring Boot closes the context.
      System.exit(STATUS);
    }
  }

  /** The scope is also present in a servlet container that runs other applications. */
  private static boolean isWeb(ConfigurableApplicationContext context) {
    return context.containsBean("webServerStartStop")
        || context.getBeanFactory().getRegisteredScope("request") != null;
  }
}
