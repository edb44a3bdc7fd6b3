/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import io.github.election4j.JobCutShortException;
import io.github.election4j.JobStatus.Outcome;
import io.github.election4j.TaskStatus;
import io.github.election4j.internal.work.WorkHost.Level;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Logs and counts the runs that have failed or were cut short. For any thread. */
final class Outcomes {

  /** Bounds {@link #failedJobs} if an application gives each run a name of its own. */
  private static final int MAX_FAILED_JOBS = 1_024;

  /** {@code cutShort} is the exception for the caller of a job that was interrupted. */
  record Result(Outcome outcome, Optional<JobCutShortException> cutShort) {}

  private final WorkHost host;
  private final AtomicLong unfinished = new AtomicLong();
  private final AtomicLong failures = new AtomicLong();
  private final AtomicLong cutShort = new AtomicLong();
  private volatile Optional<Throwable> lastFailure = Optional.empty();

  /** The jobs whose latest run has failed. All calls of {@code runIfLeader} have the empty name. */
  private final Map<Optional<String>, Long> failedJobs = new ConcurrentHashMap<>();

  Outcomes(WorkHost host) {
    this.host = host;
  }

  /** A registered task has thrown an exception that the end of its leadership explains. */
  void onTaskStopped(Run run, Throwable thrown) {
    if (!(thrown instanceof InterruptedException) && run.markReported(thrown)) {
      String text = "A task was told to stop, and ended with " + thrown;
      host.log(Level.INFO, run.term(), "task stopped", text, Optional.empty());
    }
  }

  void onFailure(Run run, Optional<String> job, Throwable thrown) {
    if (run.markReported(thrown)) {
      lastFailure = Optional.of(thrown);
      String topic = subject(job) + " failed with " + thrown.getClass().getName();
      // The number keeps the log from folding different failures into one line.
      String text = topic + " (failure " + failures.incrementAndGet() + ")";
      host.log(Level.WARNING, run.term(), topic, text, Optional.of(thrown));
    }
  }

  /**
   * Takes the end of a call or a scheduled run. {@code tracked} says whether the outcome counts for
   * {@link TaskStatus#failing()}.
   */
  Result onJobEnded(Run run, Optional<String> job, Optional<Throwable> thrown, boolean tracked) {
    boolean failed = thrown.filter(run::isFailure).isPresent();
    if (!failed && (thrown.isPresent() || run.isCutShort())) {
      return new Result(Outcome.INTERRUPTED, Optional.of(onCutShort(run, job, thrown)));
    }
    if (tracked) {
      setFailing(job, run.term(), failed);
    }
    thrown.ifPresent(failure -> onFailure(run, job, failure));
    return new Result(failed ? Outcome.FAILED : Outcome.SUCCEEDED, Optional.empty());
  }

  void onUnfinished() {
    unfinished.incrementAndGet();
  }

  long runsUnfinished() {
    return unfinished.get();
  }

  private JobCutShortException onCutShort(
      Run run, Optional<String> job, Optional<Throwable> thrown) {
    if (thrown.orElse(null) instanceof JobCutShortException inner && !run.markReported(inner)) {
      return inner;
    }
    JobCutShortException cut =
        new JobCutShortException(
            "%s was interrupted in term %d, so its work may be incomplete: %s"
                .formatted(subject(job), run.term(), run.whyCutShort()));
    thrown.ifPresent(cut::initCause);
    // What leaves the call is the new exception from a job, and the task's own from runIfLeader.
    if ((job.isPresent() ? Optional.<Throwable>of(cut) : thrown)
        .map(run::markReported)
        .orElse(true)) {
      cutShort.incrementAndGet();
      String text = cut.getMessage() + thrown.map(cause -> ". It threw " + cause).orElse("");
      host.log(Level.WARNING, run.term(), "run interrupted", text, Optional.empty());
    }
    return cut;
  }

  /** A job that will not run again no longer counts as failing. */
  void forgetJob(String name) {
    failedJobs.remove(Optional.of(name));
  }

  private static String subject(Optional<String> job) {
    return job.map(name -> "Job '" + name + "'").orElse("A task");
  }

  /** Notes how the latest run of a job has ended, unless it was cut short. */
  private void setFailing(Optional<String> job, long term, boolean failing) {
    if (!failing) {
      failedJobs.remove(job, term);
      return;
    }
    failedJobs.values().removeIf(earlier -> earlier < term);
    if (failedJobs.size() < MAX_FAILED_JOBS) {
      failedJobs.merge(job, term, Math::max);
    }
  }

  TaskStatus status(boolean anyTaskFailing, boolean anyHanging) {
    boolean failing = anyTaskFailing || failedJobs.values().stream().anyMatch(host::holdsLease);
    return new TaskStatus(failures.get(), failing, anyHanging, lastFailure);
  }

  long runsCutShort() {
    return cutShort.get();
  }
}
