/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.task.ThreadPoolTaskSchedulerBuilder;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.concurrent.ConcurrentTaskScheduler;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TaskSchedulerRouter;

/**
 * Finds the {@link TaskDecorator} and the time zone that Spring would apply to a {@code Scheduled}
 * method, which are those of the scheduler that would run the method. Other decorator beans may be
 * meant for other executors, and may fail outside a web request.
 *
 * <p>Spring has no getter for a scheduler's decorator, so this class reads the field.
 */
final class SchedulerLookup {
  /** The classes that are expected to have the field. Other schedulers have no decorator. */
  private static final List<Class<?>> OWNERS =
      List.of(
          ScheduledAnnotationBeanPostProcessor.class,
          ThreadPoolTaskScheduler.class,
          SimpleAsyncTaskScheduler.class,
          ConcurrentTaskScheduler.class);

  private static final AtomicBoolean WARNED = new AtomicBoolean();

  private SchedulerLookup() {}

  /** Spring applies a {@code SchedulingConfigurer} only at the end of the context's refresh. */
  static Optional<TaskDecorator> decorator(ListableBeanFactory beans) {
    return configuredScheduler(beans)
        .or(() -> schedulerBean(beans))
        .flatMap(scheduler -> read(scheduler, "taskDecorator", TaskDecorator.class));
  }

  /**
   * Ignores a {@code SchedulingConfigurer}, because the jobs are registered before Spring applies
   * it. A mocked scheduler returns no clock.
   */
  static ZoneId zone(ListableBeanFactory beans) {
    return schedulerBean(beans)
        .map(bean -> bean instanceof TaskScheduler scheduler ? scheduler.getClock() : null)
        .map(Clock::getZone)
        .orElseGet(ZoneId::systemDefault);
  }

  private static Optional<Object> configuredScheduler(ListableBeanFactory beans) {
    return unique(beans, ScheduledAnnotationBeanPostProcessor.class)
        .flatMap(processor -> read(processor, "registrar", ScheduledTaskRegistrar.class))
        .<Object>map(ScheduledTaskRegistrar::getScheduler)
        .filter(scheduler -> !(scheduler instanceof TaskSchedulerRouter));
  }

  /** Follows {@link TaskSchedulerRouter}, and then Boot's auto-configuration of a scheduler. */
  private static Optional<Object> schedulerBean(ListableBeanFactory beans) {
    String name = TaskSchedulerRouter.DEFAULT_TASK_SCHEDULER_BEAN_NAME;
    if (Stream.of(TaskScheduler.class, ScheduledExecutorService.class)
        .anyMatch(type -> beans.getBeanNamesForType(type).length > 0)) {
      return unique(beans, TaskScheduler.class)
          .map(Object.class::cast)
          .or(() -> Optional.of(name).filter(beans::containsBean).map(beans::getBean));
    }
    // Without @EnableScheduling, Boot creates no scheduler. This one is never started.
    return unique(beans, ThreadPoolTaskSchedulerBuilder.class).map(builder -> builder.build());
  }

  private static <T> Optional<T> unique(ListableBeanFactory beans, Class<T> type) {
    return Optional.ofNullable(beans.getBeanProvider(type).getIfUnique());
  }

  static <T> Optional<T> read(Object bean, String field, Class<T> type) {
    Object target = AopProxyUtils.getSingletonTarget(bean);
    DirectFieldAccessor fields = new DirectFieldAccessor(target == null ? bean : target);
    if (!fields.isReadableProperty(field)
        && OWNERS.stream().anyMatch(owner -> owner.isInstance(fields.getWrappedInstance()))
        && WARNED.compareAndSet(false, true)) {
      LogFactory.getLog(SchedulerLookup.class)
          .warn(
              "Leader jobs may run without the scheduler's TaskDecorator, because %s has no field '%s' in this version of Spring. Update Election4j."
                  .formatted(fields.getWrappedClass().getName(), field));
    }
    return Optional.of(field)
        .filter(fields::isReadableProperty)
        .map(fields::getPropertyValue)
        .filter(type::isInstance)
        .map(type::cast);
  }
}
