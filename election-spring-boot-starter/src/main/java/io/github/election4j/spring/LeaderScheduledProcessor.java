/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.Election;
import io.github.election4j.ElectionException;
import io.github.election4j.Registration;
import io.github.election4j.Schedule;
import io.github.election4j.ScheduledJob;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * Finds the methods with {@link LeaderScheduled}, and schedules them when the context starts.
 *
 * <p>It holds no lock, because Spring calls it while holding the lock for creating singletons, and
 * it asks Spring for beans in turn.
 */
final class LeaderScheduledProcessor implements BeanPostProcessor, PriorityOrdered, SmartLifecycle {

  private static final boolean HAS_MICROMETER =
      ClassUtils.isPresent(
          "io.micrometer.core.instrument.MeterRegistry",
          LeaderScheduledProcessor.class.getClassLoader());

  private record Job(String name, String beanName, JobMethod method, Schedule schedule) {}

  private final ConfigurableListableBeanFactory beans;
  private final Map<Class<?>, List<JobMethod>> methodsByType = new ConcurrentHashMap<>();
  private final Set<String> foundBeans = ConcurrentHashMap.newKeySet();
  private final Queue<Job> pending = new ConcurrentLinkedQueue<>();
  private final Set<String> names = new ConcurrentSkipListSet<>();
  private final List<Registration> registrations = new CopyOnWriteArrayList<>();

  /** Completed by the first job, so an application without jobs is left alone. */
  private final CompletableFuture<Election> election = new CompletableFuture<>();

  /** All threads of the library are daemons, so a service without a web server needs this one. */
  private final Thread keepAlive =
      Thread.ofPlatform().daemon(false).name("election-keep-alive").unstarted(this::awaitStop);

  private volatile boolean started;

  LeaderScheduledProcessor(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  /** The names of the scheduled jobs, sorted. */
  List<String> jobNames() {
    return List.copyOf(names);
  }

  /** Sees each bean before a proxy hides its class, and the beans of other post-processors too. */
  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    List<JobMethod> methods = methodsOf(AopProxyUtils.ultimateTargetClass(bean));
    // The jobs of a scoped bean belong to its proxy, which is a singleton.
    if (!methods.isEmpty() && !ScopedProxyUtils.isScopedTarget(beanName)) {
      String name =
          bean instanceof FactoryBean ? BeanFactory.FACTORY_BEAN_PREFIX + beanName : beanName;
      List<Job> jobs = jobsOf(name, methods);
      if (foundBeans.add(name)) {
        pending.addAll(jobs);
      }
      if (started) {
        schedulePending();
      }
    }
    return bean;
  }

  private List<JobMethod> methodsOf(Class<?> type) {
    return methodsByType.computeIfAbsent(type, JobMethod::allOf);
  }

  private List<Job> jobsOf(String beanName, List<JobMethod> methods) {
    List<Job> jobs = new ArrayList<>();
    Map<String, Integer> counts = new HashMap<>();
    for (JobMethod method : methods) {
      method.orRefuse(
          () -> {
            Assert.state(
                beans.containsBean(beanName) && beans.isSingleton(beanName),
                "its object is not a singleton bean");
            method.check();
            String name = beanName + "." + method.method().getName();
            for (LeaderScheduled annotation : method.annotations()) {
              // Disabled jobs count too, so that disabling a job renames no other.
              int count = counts.merge(name, 1, Integer::sum);
              String unique = count == 1 ? name : name + "#" + count;
              new ScheduleAttributes(annotation, new EmbeddedValueResolver(beans))
                  .schedule()
                  .ifPresent(schedule -> jobs.add(new Job(unique, beanName, method, schedule)));
            }
          });
    }
    return jobs;
  }

  @Override
  public void start() {
    createLazyBeans();
    for (Job job : pending) {
      job.method().orRefuse(() -> job.method().invocableOn(beans.getBean(job.beanName())));
    }
    started = true;
    schedulePending();
  }

  private void createLazyBeans() {
    for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
      Class<?> type = beans.getType(name, false);
      if (type != null && !methodsOf(type).isEmpty()) {
        boolean isScoped = ScopedProxyUtils.isScopedTarget(name);
        beans.getBean(isScoped ? ScopedProxyUtils.getOriginalBeanName(name) : name);
      }
    }
  }

  private void schedulePending() {
    for (Job next = pending.poll(); next != null; next = pending.poll()) {
      Job job = next;
      job.method().orRefuse(() -> schedule(job));
    }
  }

  private void schedule(Job job) {
    if (election.complete(beans.getBean(Election.class))) {
      keepAlive.start();
    }
    // Only the bean factory has the final proxy, because this class sees a bean before its proxies.
    ScheduledJob call = run -> job.method().invoke(beans.getBean(job.beanName()), run);
    ScheduledJob measured = HAS_MICROMETER ? JobMeters.measure(beans, job.name(), call) : call;
    registrations.add(election.join().schedule(job.name(), job.schedule(), measured));
    names.add(job.name());
  }

  private void awaitStop() {
    try {
      election.join().awaitStop();
    } catch (ElectionException | InterruptedException ended) {
      // No job will run again, so the JVM may exit. A failed member has logged the reason.
    }
  }

  /**
   * Closes the application's own election too, because only a hand-over lets the runs finish before
   * their beans are destroyed. Closing a registration would interrupt its run.
   */
  @Override
  public void stop() {
    if (election.isDone()) {
      boolean isOfParentContext =
          beans.getBeanNamesForType(Election.class, true, false).length == 0;
      if (isOfParentContext) {
        registrations.forEach(Registration::close);
      } else {
        election.join().close();
      }
      keepAlive.interrupt();
    }
  }

  /** Stays true after {@link #stop}, because a closed member cannot start again. */
  @Override
  public boolean isRunning() {
    return started;
  }

  @Override
  public int getPhase() {
    return ElectionLifecycle.PHASE;
  }

  /** See {@link ElectionLifecycle#isPauseable}. */
  public boolean isPauseable() {
    return false;
  }
}
