/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static java.util.Objects.requireNonNull;

import io.github.election4j.Registration;
import io.github.election4j.Schedule;
import io.github.election4j.ScheduledRun;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.util.Assert;

/**
 * The jobs of one method of one bean, one for each annotation. Their runs do not overlap, and a
 * change of their schedules waits for the run under way. Thread-safe.
 */
final class MethodJobs {
  record Job(String name, ScheduleAttributes attributes) {
    /** Computes the schedule anew, because the default zone is known only when all beans exist. */
    Schedule schedule(ZoneId defaultZone) {
      return attributes.schedule(defaultZone).orElseThrow();
    }
  }

  final String beanName;
  final JobMethod method;

  /** The number of annotations on earlier overloads of the method, which share its name. */
  private final int earlier;

  /**
   * The jobs of all methods. A refresh can move a name from one method to another. The new job then
   * waits until the old job is closed, which may have to wait for a run.
   */
  private final Supplier<List<MethodJobs>> all;

  /** Held by a run. Fair, so that a poller cannot starve another job of its method. */
  private final ReentrantLock running = new ReentrantLock(true);

  /** Guards changes of {@link #registered}. It is never held while a bean is created or called. */
  private final ReentrantLock changing = new ReentrantLock();

  private final Map<Job, Registration> registered = new ConcurrentHashMap<>();

  /** The jobs that the attributes define at present. */
  private volatile List<Job> defined = List.of();

  /** Present while the jobs should be registered. */
  private volatile Optional<JobRunner> runner = Optional.empty();

  private volatile boolean outdated;

  MethodJobs(String beanName, JobMethod method, int earlier, Supplier<List<MethodJobs>> all) {
    this.beanName = beanName;
    this.method = method;
    this.earlier = earlier;
    this.all = all;
  }

  List<Job> defined() {
    return defined;
  }

  /**
   * Resolves the placeholders of the annotations. Throws, and changes nothing, if one is invalid.
   */
  void define(ConfigurableListableBeanFactory beans) {
    List<Job> jobs = new ArrayList<>();
    // Disabled jobs count too, so that disabling a job renames no other.
    int count = earlier;
    for (LeaderScheduled annotation : method.annotations()) {
      count++;
      ScheduleAttributes attributes =
          ScheduleAttributes.of(annotation, new EmbeddedValueResolver(beans));
      String standard =
          beanName + "." + method.method().getName() + (count == 1 ? "" : "#" + count);
      String name = attributes.name().isEmpty() ? standard : attributes.name();
      if (attributes.schedule(ZoneOffset.UTC).isPresent()) {
        Assert.state(
            attributes.window().isEmpty() || !method.hasSchedulerLock(),
            "it has atLeastOnceWithin and ShedLock's @SchedulerLock, so after a crash the old lock"
                + " would skip the repetition; remove @SchedulerLock");
        jobs.add(new Job(name, attributes));
      }
    }
    defined = List.copyOf(jobs);
  }

  /** Registers the defined jobs, or with an empty runner none, when no run is under way. */
  void runWith(Optional<JobRunner> wanted) {
    runner = wanted;
    outdated = true;
    updateIfIdle();
  }

  /** Unlike {@link #runWith}, this interrupts the run under way. */
  void cancel() {
    runner = Optional.empty();
    update();
  }

  private void updateIfIdle() {
    // A change during the update finds the lock taken, so this thread must apply it as well.
    while (outdated && running.tryLock()) {
      try {
        update();
      } finally {
        running.unlock();
      }
    }
  }

  private void update() {
    boolean hasFreedName = false;
    changing.lock();
    try {
      outdated = false;
      Optional<JobRunner> present = runner;
      List<Job> wanted = present.isPresent() ? defined : List.of();
      for (Job job : List.copyOf(registered.keySet())) {
        if (!wanted.contains(job)) {
          // Removed after the close, so that another method never takes the name too early.
          requireNonNull(registered.get(job)).close();
          registered.remove(job);
          hasFreedName |= !defined.contains(job);
        }
      }
      for (Job job : wanted) {
        JobRunner own = present.orElseThrow();
        if (!registered.containsKey(job) && all.get().stream().noneMatch(it -> it.willFree(job))) {
          Schedule schedule = job.schedule(own.zone);
          registered.put(
              job, own.election().schedule(job.name(), schedule, run -> run(own, job, run)));
        }
      }
    } finally {
      changing.unlock();
      if (hasFreedName) {
        all.get().forEach(MethodJobs::registerMissing);
      }
    }
  }

  /**
   * Whether this method still has a job with the name of {@code next}, but no longer defines it.
   */
  private boolean willFree(Job next) {
    return registered.keySet().stream()
        .anyMatch(job -> job.name().equals(next.name()) && !defined.contains(job));
  }

  private void registerMissing() {
    if (!registered.keySet().containsAll(defined)) {
      outdated = true;
      logRefusal(() -> method.orRefuse(this::updateIfIdle));
    }
  }

  static void logRefusal(Runnable registration) {
    try {
      registration.run();
    } catch (IllegalStateException refused) {
      LogFactory.getLog(LeaderScheduledProcessor.class)
          .error("A refreshed job is missing. " + refused.getMessage(), refused);
    }
  }

  private void run(JobRunner own, Job job, ScheduledRun run) throws Exception {
    running.lockInterruptibly();
    try {
      own.run(job.name(), beanName, method, run);
    } finally {
      running.unlock();
      logRefusal(() -> method.orRefuse(this::updateIfIdle));
    }
  }
}
