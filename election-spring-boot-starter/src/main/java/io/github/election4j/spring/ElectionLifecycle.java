/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.Election;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

/**
 * Lets a member lead only while its application is ready, and closes it before Spring interrupts a
 * running job or destroys the beans that the job uses.
 */
final class ElectionLifecycle implements ApplicationListener<ApplicationEvent>, SmartLifecycle {

  /** This phase stops after the web server, and before the scheduler. */
  static final int PHASE = ExecutorConfigurationSupport.DEFAULT_PHASE + 1;

  private final Election election;
  private final ApplicationContext context;
  private final ReentrantLock lock = new ReentrantLock();
  private boolean mayLead;

  ElectionLifecycle(Election election, ApplicationContext context, boolean mayLead) {
    this.election = election;
    this.context = context;
    this.mayLead = mayLead;
  }

  /** The events of child contexts arrive here too, and say nothing about this application. */
  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (event instanceof ApplicationReadyEvent ready
        && ready.getApplicationContext().equals(context)) {
      updateEligibility(true);
    } else if (event instanceof ContextClosedEvent closed
        && closed.getApplicationContext().equals(context)) {
      // The hand-over begins now, so that the job does not wait until requests are drained.
      updateEligibility(false);
    }
  }

  /**
   * A shutdown is final, because after a SIGTERM during the start the ready event can still follow.
   */
  private void updateEligibility(boolean isReady) {
    lock.lock();
    try {
      mayLead &= isReady;
      election.eligible(mayLead);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public int getPhase() {
    return PHASE;
  }

  @Override
  public void start() {
    // The member was started with its bean.
  }

  /** Blocks on Spring's thread, so the timeout of the phase cannot cut a run short. */
  @Override
  public void stop() {
    election.close();
  }

  @Override
  public boolean isRunning() {
    return true;
  }

  /**
   * Overrides a method that only Spring Boot 4 has. That version pauses cached test contexts, and a
   * closed member cannot start again.
   */
  public boolean isPauseable() {
    return false;
  }
}
