/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/** Warns if a runner keeps the application from becoming ready, and so the member from leading. */
final class SlowStartWarning implements ApplicationListener<ApplicationEvent>, Ordered {

  private static final Duration DELAY = Duration.ofSeconds(10);

  private final ApplicationContext context;
  private final boolean mayLead;
  private final CountDownLatch readyOrClosed = new CountDownLatch(1);

  SlowStartWarning(ApplicationContext context, boolean mayLead) {
    this.context = context;
    this.mayLead = mayLead;
  }

  /** Comes first, because another listener of the same events may block. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    switch (event) {
      case ApplicationStartedEvent started when isOwn(started.getApplicationContext()) -> watch();
      case ApplicationReadyEvent ready when isOwn(ready.getApplicationContext()) ->
          readyOrClosed.countDown();
      case ContextClosedEvent closed when isOwn(closed.getApplicationContext()) ->
          readyOrClosed.countDown();
      default -> {}
    }
  }

  private boolean isOwn(ApplicationContext source) {
    return source.equals(context);
  }

  /** Spring calls the runners on the thread that has published the started event. */
  private void watch() {
    if (mayLead) {
      Thread starting = Thread.currentThread();
      List<String> runners =
          Stream.<Class<?>>of(ApplicationRunner.class, CommandLineRunner.class)
              .flatMap(type -> Arrays.stream(context.getBeanNamesForType(type, true, false)))
              .distinct()
              .toList();
      Thread.ofVirtual().name("election-slow-start").start(() -> warnIfLate(starting, runners));
    }
  }

  private void warnIfLate(Thread starting, List<String> runners) {
    try {
      if (readyOrClosed.await(DELAY.toSeconds(), TimeUnit.SECONDS)) {
        return;
      }
    } catch (InterruptedException ended) {
      return;
    }
    LogFactory.getLog(SlowStartWarning.class)
        .warn(
            """
            This member cannot lead yet, because the application is still not ready %d s after its \
            start: %s has not returned (runner beans: %s). That is harmless if it ends, as a \
            migration does. An ApplicationRunner or CommandLineRunner must not loop or call \
            awaitStop(): move a loop into @LeaderScheduled or whileLeader, and set \
            spring.main.keep-alive=true to keep the process running.\
            """
                .formatted(DELAY.toSeconds(), blockingCall(starting), runners));
  }

  /** The outermost method of the application that {@link SpringApplication} has called. */
  private static String blockingCall(Thread starting) {
    return Arrays.asList(starting.getStackTrace()).reversed().stream()
        .dropWhile(frame -> !frame.getClassName().equals(SpringApplication.class.getName()))
        .filter(frame ->
            !frame.getClassName().matches("(java|jdk|org\\.springframework)\\..*|.*\\$\\$.*"))
        .findFirst()
        .map(frame ->
            "%s.%s(%s:%d)"
                .formatted(
                    frame.getClassName(),
                    frame.getMethodName(),
                    frame.getFileName(),
                    frame.getLineNumber()))
        .orElse("a runner");
  }
}
