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
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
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
import org.springframework.util.function.SingletonSupplier;

/**
 * Finds the methods with {@link LeaderScheduled}, and schedules them when the context starts.
 *
 * <p>It holds no lock, because Spring calls it while holding the lock for creating singletons, and
 * it asks Spring for beans in turn.
 */
final class LeaderScheduledProcessor implements BeanPostProcessor, PriorityOrdered, SmartLifecycle {

  private static final boolean HAS_MICROMETER =
      isPresent("io.micrometer.core.instrument.MeterRegistry");
  private static final boolean HAS_TRANSACTIONS =
      isPresent("org.springframework.transaction.interceptor.TransactionAttributeSource");

  private record Job(String name, String beanName, JobMethod method, Schedule schedule) {}

  private final ConfigurableListableBeanFactory beans;
  private final Map<Class<?>, List<JobMethod>> methodsByType = new ConcurrentHashMap<>();
  private final Set<String> foundBeans = ConcurrentHashMap.newKeySet();
  private final Queue<Job> pending = new ConcurrentLinkedQueue<>();

  /** Kept across a stop, because a gauge cannot be registered for a second object. */
  private final Map<Job, ScheduledJob> measuredJobs = new ConcurrentHashMap<>();

  private final Set<String> names = new ConcurrentSkipListSet<>();
  private final Map<Job, Registration> scheduled = new ConcurrentHashMap<>();

  /** Completed by the first job, so an application without jobs is left alone. */
  private final CompletableFuture<Election> election = new CompletableFuture<>();

  /** All threads of the library are daemons, so a service without a web server needs this one. */
  private final Thread keepAlive =
      Thread.ofPlatform().daemon(false).name("election-keep-alive").unstarted(this::awaitStop);

  private final Supplier<Optional<JobMeters>> meters;

  private volatile boolean started;

  /** Present while the context is stopped or paused, if the election belongs to this context. */
  private volatile Optional<Pause> pause = Optional.empty();

  LeaderScheduledProcessor(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
    meters =
        SingletonSupplier.of(
            () -> HAS_MICROMETER ? JobMeters.of(beans, election.join()) : Optional.empty());
  }

  private static boolean isPresent(String className) {
    return ClassUtils.isPresent(className, LeaderScheduledProcessor.class.getClassLoader());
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
    pause.ifPresent(Pause::end);
    pause = Optional.empty();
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
    if (DisabledMember.is(beans.getBean(Election.class))) {
      // Without a job, the JVM of a migration can exit, and no meter reports an overdue run.
      return;
    }
    if (election.complete(beans.getBean(Election.class))) {
      keepAlive.start();
    }
    if (names.add(job.name()) && HAS_TRANSACTIONS) {
      RollbackCheck.warnIfCommits(beans, job.method());
    }
    // Only the bean factory has the final proxy, because this class sees a bean before its proxies.
    ScheduledJob call = run -> job.method().invoke(beans.getBean(job.beanName()), run);
    ScheduledJob measured =
        measuredJobs.computeIfAbsent(
            job,
            absent -> meters.get().map(present -> present.measure(job.name(), call)).orElse(call));
    scheduled.put(job, election.join().schedule(job.name(), job.schedule(), measured));
  }

  private void awaitStop() {
    try {
      election.join().awaitStop();
    } catch (ElectionException | InterruptedException ended) {
      // No job will run again, so the JVM may exit. A failed member has logged the reason.
    }
  }

  /**
   * Pauses the application's own election too, because only a hand-over lets the runs finish before
   * their beans stop. The election of a parent context must continue, so there the jobs are
   * cancelled, which interrupts their runs.
   */
  @Override
  public void stop() {
    started = false;
    if (!election.isDone()) {
      return;
    }
    if (!hasLocalBean(Election.class)) {
      scheduled.values().forEach(Registration::close);
      pending.addAll(scheduled.keySet());
      scheduled.clear();
    } else if (pause.isEmpty() && !hasLocalBean(ElectionLifecycle.class)) {
      pause = Optional.of(Pause.begin(election.join()));
    }
  }

  private boolean hasLocalBean(Class<?> type) {
    return beans.getBeanNamesForType(type, true, false).length > 0;
  }

  /** A start that fails late may destroy the beans without stopping them first. */
  public void close() {
    if (started) {
      stop();
    }
    scheduled.values().forEach(Registration::close);
    keepAlive.interrupt();
  }

  @Override
  public boolean isRunning() {
    return started;
  }

  @Override
  public int getPhase() {
    return ElectionLifecycle.PHASE;
  }
}
