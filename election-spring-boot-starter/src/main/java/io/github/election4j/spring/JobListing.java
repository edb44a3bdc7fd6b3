/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static java.util.Objects.requireNonNull;

import io.github.election4j.JobStatus;
import io.github.election4j.Schedule;
import io.github.election4j.wire.PlainText;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TaskExecutionOutcome;
import org.springframework.scheduling.support.CronTrigger;

/** Shows the jobs to an operator: as Spring's scheduled tasks for Actuator, and in the log. */
final class JobListing {
  private static final int MAX_LOGGED_JOBS = 50;

  private final JobRunner runner;
  private final List<MethodJobs> methods;
  private final Map<String, JobStatus> statuses;

  JobListing(JobRunner runner, List<MethodJobs> methods) {
    this.runner = runner;
    this.methods = methods;
    statuses =
        runner.election().jobs().stream().collect(Collectors.toMap(JobStatus::name, job -> job));
  }

  /** The line for the start of the application. */
  String describe() {
    List<String> jobs =
        methods.stream()
            .flatMap(method -> method.defined().stream())
            .map(this::describe)
            .sorted()
            .toList();
    Long shutdownMillis = runner.election().namedCounters().byName().get("shutdown-millis");
    return "Jobs that run on the leader: "
        + String.join(", ", jobs.subList(0, Math.min(jobs.size(), MAX_LOGGED_JOBS)))
        + (jobs.size() > MAX_LOGGED_JOBS
            ? " and " + (jobs.size() - MAX_LOGGED_JOBS) + " more."
            : ".")
        + (shutdownMillis == null
            ? ""
            : " A shutdown may need " + Math.ceilDiv(shutdownMillis, 1_000) + " s.");
  }

  private String describe(MethodJobs.Job job) {
    String next =
        status(job)
            .flatMap(JobStatus::nextTick)
            .map(tick -> "at " + tick)
            .orElse("when a leadership begins");
    return PlainText.line(
        job.name() + " (next run " + next + ", " + job.schedule(runner.zone) + ")");
  }

  private Optional<JobStatus> status(MethodJobs.Job job) {
    return Optional.ofNullable(statuses.get(job.name()));
  }

  /** Snapshots, which neither run nor cancel anything. */
  Set<ScheduledTask> tasks() {
    Set<ScheduledTask> tasks = new LinkedHashSet<>();
    methods.forEach(
        method -> method.defined().forEach(job -> tasks.add(taskOf(method.method, job))));
    return tasks;
  }

  /** Only a registrar can construct a {@link ScheduledTask}. */
  private ScheduledTask taskOf(JobMethod method, MethodJobs.Job job) {
    ScheduledTaskRegistrar registrar = new ScheduledTaskRegistrar();
    registrar.setTaskScheduler(
        new NextRun(status(job).flatMap(JobStatus::nextTick), job.schedule(runner.zone)));
    Runnable target = new Target(method.qualifiedName());
    TaskExecutionOutcome last =
        status(job)
            .map(JobListing::lastRun)
            .orElse(new TaskExecutionOutcome(null, TaskExecutionOutcome.Status.NONE, null));
    ScheduleAttributes attributes = job.attributes();
    if (!attributes.cron().isEmpty()) {
      return requireNonNull(
          registrar.scheduleCronTask(
              new CronTask(target, new CronTrigger(attributes.cron())) {
                @Override
                public TaskExecutionOutcome getLastExecutionOutcome() {
                  return last;
                }
              }));
    }
    if (attributes.period().isPresent()) {
      return requireNonNull(
          registrar.scheduleFixedRateTask(
              new FixedRateTask(target, attributes.period().get(), attributes.initialDelay()) {
                @Override
                public TaskExecutionOutcome getLastExecutionOutcome() {
                  return last;
                }
              }));
    }
    return requireNonNull(
        registrar.scheduleFixedDelayTask(
            new FixedDelayTask(target, attributes.limitedDelay(), attributes.initialDelay()) {
              @Override
              public TaskExecutionOutcome getLastExecutionOutcome() {
                return last;
              }
            }));
  }

  /** The records have no exception, and Spring has no status for a run that was interrupted. */
  private static TaskExecutionOutcome lastRun(JobStatus job) {
    TaskExecutionOutcome.Status status;
    if (job.latestRun().isEmpty()) {
      status = TaskExecutionOutcome.Status.NONE;
    } else if (job.running().isPresent()) {
      status = TaskExecutionOutcome.Status.STARTED;
    } else {
      status =
          job.lastOutcome().equals(Optional.of(JobStatus.Outcome.SUCCEEDED))
              ? TaskExecutionOutcome.Status.SUCCESS
              : TaskExecutionOutcome.Status.ERROR;
    }
    return new TaskExecutionOutcome(
        job.latestRun().map(JobStatus.Run::startTime).orElse(null), status, null);
  }

  /** Actuator shows the text of a task's runnable. */
  private record Target(String method) implements Runnable {
    @Override
    public void run() {
      throw new UnsupportedOperationException(
          method + " runs on the leader only; call Election.runJobIfLeader with the job's name");
    }

    @Override
    public String toString() {
      return method;
    }
  }

  /** A scheduler that starts nothing, and is its own future, which only tells the next run. */
  private static final class NextRun extends CompletableFuture<Object>
      implements TaskScheduler, ScheduledFuture<Object> {
    private final Optional<Instant> recorded;
    private final Schedule schedule;

    NextRun(Optional<Instant> recorded, Schedule schedule) {
      this.recorded = recorded;
      this.schedule = schedule;
    }

    /** Spring hides a time in the past, and the record of a frequent job is up to a second old. */
    @Override
    public long getDelay(TimeUnit unit) {
      Instant now = Instant.now();
      Optional<Instant> next =
          recorded
              .filter(now::isBefore)
              .or(() -> schedule.next(now))
              .or(() -> recorded.flatMap(past -> schedule.delay()).map(now::plus));
      return unit.convert(Duration.between(now, next.orElse(now)));
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.MILLISECONDS), other.getDelay(TimeUnit.MILLISECONDS));
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
      return this;
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, Instant start) {
      return this;
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
      return this;
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
      return this;
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
      return this;
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
      return this;
    }
  }
}
