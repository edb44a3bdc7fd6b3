/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.springframework.beans.factory.BeanFactoryUtils.transformedBeanName;

import io.github.election4j.Election;
import io.github.election4j.internal.adapter.HostedMember;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

/**
 * Lets a member lead only while its application is ready and its context runs. At a shutdown it
 * closes the member before Spring interrupts a running job or destroys the beans that the job uses.
 *
 * <p>A <em>hosted</em> member has a transport that may depend on any server or broker client of the
 * context. Such a member counts as reachable only after all of them have started, and closes before
 * any of them stops, because a closing member must still answer requests.
 *
 * <p>A context starts its servers after the member, so this class holds a hosted member's contact
 * wait (design, section 5 rule 12) until they have started. The wait begins again when the
 * application is ready, because a runner may have started a server. After a pause of the context,
 * the wait begins in the highest phase, and again when the context has started, so a server of that
 * phase must start within one wait.
 */
final class ElectionLifecycle
    implements ApplicationListener<ApplicationEvent>, Ordered, SmartLifecycle {

  static final String BEAN_NAME = "electionLifecycle";

  /** This phase stops after the web server, and before the scheduler. */
  static final int PHASE = ExecutorConfigurationSupport.DEFAULT_PHASE + 1;

  private final Election election;
  private final Optional<HostedMember> hosted;
  private final ConfigurableApplicationContext context;
  private final boolean mayLead;

  /** Guards the changes of the fields below, and keeps the calls of the member in their order. */
  private final ReentrantLock lock = new ReentrantLock();

  /** Present while the context is stopped or paused. */
  private volatile Optional<Pause> pause = Optional.empty();

  /** Never reset, because after a SIGTERM during the start the ready event can still follow. */
  private boolean isClosing;

  ElectionLifecycle(
      Election election,
      Optional<HostedMember> hosted,
      ConfigurableApplicationContext context,
      boolean mayLead) {
    this.election = election;
    this.hosted = hosted;
    this.context = context;
    this.mayLead = mayLead;
    // Spring creates this bean again if a listener removes a server after onHostedClosing().
    if (hosted.isPresent() && context.isClosed()) {
      onHostedClosing();
    }
  }

  /** Comes first, so that a listener that blocks delays neither the leader nor the hand-over. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  /** The events of child contexts arrive here too, and say nothing about this application. */
  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (event instanceof ApplicationReadyEvent ready
        && ready.getApplicationContext().equals(context)) {
      locked(this::onReady);
    } else if (isOwn(event, ContextClosedEvent.class)) {
      locked(this::onClosing);
    } else if (isOwn(event, ContextRefreshedEvent.class)) {
      hosted.ifPresent(this::onServersStarted);
    } else if (isOwn(event, ContextStartedEvent.class)) {
      // After a pause, a server may have started after this bean, so the contact wait begins again.
      hosted.ifPresent(member -> member.setReachable(true));
    }
  }

  private void onServersStarted(HostedMember member) {
    context.addApplicationListener(new FirstCloseListener());
    member.setReachable(true);
  }

  /**
   * Makes Spring call {@link #stop} before it stops any server. The phase is not enough, because
   * gRPC servers and the listeners of brokers have the highest phase too, but within a phase Spring
   * stops a bean's dependents first. This bean becomes a dependent only at the shutdown, because
   * Spring destroys the dependents of any bean that the application removes.
   */
  private void onHostedClosing() {
    locked(this::onClosing);
    for (String name : context.getBeanNamesForType(Lifecycle.class, false, false)) {
      if (!name.equals(BEAN_NAME)) {
        context.getBeanFactory().registerDependentBean(transformedBeanName(name), BEAN_NAME);
      }
    }
  }

  /**
   * Runs before any listener that is not {@link PriorityOrdered}, because Spring skips the
   * remaining listeners if one throws. It also runs on the closing thread, because Spring does not
   * wait for an asynchronous listener.
   */
  private final class FirstCloseListener
      implements ApplicationListener<ContextClosedEvent>, PriorityOrdered {
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
      if (isOwn(event, ContextClosedEvent.class)) {
        onHostedClosing();
      }
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public boolean supportsAsyncExecution() {
      return false;
    }
  }

  private boolean isOwn(ApplicationEvent event, Class<?> type) {
    return type.isInstance(event) && event.getSource().equals(context);
  }

  private void onReady() {
    if (pause.isPresent()) {
      pause = Optional.of(new Pause(election, mayLead));
    } else if (!isClosing) {
      // A runner may have started the server, so the contact wait begins again.
      hosted.ifPresent(member -> member.setReachable(true));
      election.eligible(mayLead);
    }
  }

  /** The hand-over begins now, so that the job does not wait until requests are drained. */
  private void onClosing() {
    isClosing = true;
    election.eligible(false);
  }

  @Override
  public int getPhase() {
    return hosted.isPresent() ? DEFAULT_PHASE : PHASE;
  }

  /** Only ends a pause, because the member was started with its bean. */
  @Override
  public void start() {
    locked(() -> {
      hosted.ifPresent(member -> member.setReachable(true));
      pause.filter(ended -> !isClosing).ifPresent(Pause::end);
      pause = Optional.empty();
    });
  }

  /** Blocks on Spring's thread, so the timeout of the phase cannot cut a run short. */
  @Override
  public void stop() {
    locked(() -> {
      if (isClosing) {
        election.close();
      } else if (pause.isEmpty()) {
        pause = Optional.of(Pause.begin(election));
        hosted.ifPresent(member -> member.setReachable(false));
      }
    });
  }

  @Override
  public boolean isRunning() {
    return pause.isEmpty();
  }

  private void locked(Runnable step) {
    lock.lock();
    try {
      step.run();
    } finally {
      lock.unlock();
    }
  }
}
