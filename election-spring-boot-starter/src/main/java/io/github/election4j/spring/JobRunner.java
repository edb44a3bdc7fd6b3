/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.Election;
import io.github.election4j.ScheduledJob;
import io.github.election4j.ScheduledRun;
import io.micrometer.observation.ObservationRegistry;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.support.DefaultScheduledTaskObservationConvention;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.scheduling.support.ScheduledTaskObservationDocumentation;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Calls the method of a job with what Spring puts around a scheduled method: from the outside, the
 * scheduler's decorator and the observation. The starter's meters surround both.
 */
final class JobRunner {
  private static final boolean HAS_MICROMETER =
      ClassUtils.isPresent(
          "io.micrometer.core.instrument.MeterRegistry", JobRunner.class.getClassLoader());

  private static final DefaultScheduledTaskObservationConvention CONVENTION =
      new DefaultScheduledTaskObservationConvention();

  private final ListableBeanFactory beans;
  private final Election election;
  private final Optional<JobMeters> meters;
  private final ObservationRegistry observations;

  /** The zone of a cron job that has none. */
  final ZoneId zone;

  private volatile Optional<TaskDecorator> decorator = Optional.empty();

  JobRunner(ListableBeanFactory beans, Election election) {
    this.beans = beans;
    this.election = election;
    meters = HAS_MICROMETER ? JobMeters.of(beans, election) : Optional.empty();
    observations =
        beans
            .getBeanProvider(ObservationRegistry.class)
            .getIfUnique(() -> ObservationRegistry.NOOP);
    zone = SchedulerLookup.zone(beans);
    findDecorator();
  }

  /**
   * Must be called again when the context has started, because its scheduler is final only then.
   */
  void findDecorator() {
    decorator = SchedulerLookup.decorator(beans);
  }

  Election election() {
    return election;
  }

  /** Gives a job its meters before its first run, so that every replica has them. */
  void prepare(String name) {
    meters.ifPresent(present -> present.register(name));
  }

  void run(String name, String beanName, JobMethod method, ScheduledRun run) throws Exception {
    ScheduledJob decorated = same -> decorate(() -> observe(beanName, method, run));
    if (meters.isPresent()) {
      meters.get().measure(name, decorated, run);
    } else {
      decorated.run(run);
    }
  }

  /** As with Spring's scheduler, a decorator does not see the exception of the task. */
  private void decorate(Callable<?> call) throws Exception {
    FutureTask<?> task = new FutureTask<>(call);
    decorator.map(found -> found.decorate(task)).orElse(task).run();
    if (task.state() == Future.State.FAILED) {
      ReflectionUtils.rethrowException(task.exceptionNow());
    }
  }

  private boolean observe(String beanName, JobMethod method, ScheduledRun run) throws Exception {
    // Only the bean factory has the final proxy, because post-processors see a bean before it.
    // A scoped proxy is bypassed, because that of @RefreshScope holds a lock during the whole call.
    String target = ScopedProxyUtils.getTargetBeanName(beanName);
    Object bean = beans.getBean(beans.containsBean(target) ? target : beanName);
    ScheduledTaskObservationContext context =
        new ScheduledTaskObservationContext(bean, method.method());
    ScheduledTaskObservationDocumentation.TASKS_SCHEDULED_EXECUTION
        .observation(null, CONVENTION, () -> context, observations)
        .observeChecked(() -> {
          method.invoke(bean, run);
          context.setComplete(true);
        });
    return context.isComplete();
  }
}
