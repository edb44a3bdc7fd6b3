/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.JobCutShortException;
import io.github.election4j.TaskStatus;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.NodeView;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Logs and counts the runs that have failed or were cut short. For any thread. */
final class TaskOutcomes {

  /** Bounds {@link #failedJobs} if an application gives each run a name of its own. */
  private static final int MAX_FAILED_JOBS = 1_024;

  private final MemberLog log;
  private final AtomicLong failures = new AtomicLong();
  private final AtomicLong cutShort = new AtomicLong();
  private volatile Optional<Throwable> lastFailure = Optional.empty();

  /** The jobs whose latest run has failed. All calls of {@code runIfLeader} have the empty name. */
  private final Map<Optional<String>, Long> failedJobs = new ConcurrentHashMap<>();

  TaskOutcomes(MemberLog log) {
    this.log = log;
  }

  /** Takes what a registered task has thrown, and returns whether that is a failure. */
  boolean onTaskThrew(TaskRun run, Throwable thrown) {
    if (run.isFailure(thrown)) {
      onFailure(run, Optional.empty(), thrown);
      return true;
    }
    if (thrown instanceof InterruptedException) {
      log.debug(() -> "A task was interrupted");
    } else if (run.markReported(thrown)) {
      log.inTerm(run.term())
          .info("task stopped", "A task was told to stop, and ended with " + thrown);
    }
    return false;
  }

  void onFailure(TaskRun run, Optional<String> job, Throwable thrown) {
    if (run.markReported(thrown)) {
      lastFailure = Optional.of(thrown);
      // The number keeps the log from folding different failures into one line.
      log.inTerm(run.term())
          .tryWarning(
              subject(job) + " " + thrown.getClass().getName(),
              "%s failed with %s (failure %d)"
                  .formatted(subject(job), thrown.getClass().getName(), failures.incrementAndGet()),
              thrown);
    }
  }

  /** Returns the exception that tells the caller of a job. */
  JobCutShortException onCutShort(TaskRun run, Optional<String> job, Optional<Throwable> thrown) {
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
      log.inTerm(run.term())
          .warning(
              "run interrupted",
              cut.getMessage() + thrown.map(cause -> ". It threw " + cause).orElse(""));
    }
    return cut;
  }

  /** Takes the end of a scheduled run. */
  void onJobEnded(TaskRun run, String name, Optional<Throwable> thrown) {
    Optional<String> job = Optional.of(name);
    boolean failed = thrown.filter(run::isFailure).isPresent();
    if (!failed && (thrown.isPresent() || run.isCutShort())) {
      onCutShort(run, job, thrown);
    } else {
      thrown.ifPresent(failure -> onFailure(run, job, failure));
      setFailing(job, run.term(), failed);
    }
  }

  /** A job that will not run again no longer counts as failing. */
  void forgetJob(String name) {
    failedJobs.remove(Optional.of(name));
  }

  private static String subject(Optional<String> job) {
    return job.map(name -> "Job '" + name + "'").orElse("A task");
  }

  /** Notes how the latest run of a job has ended, unless it was cut short. */
  void setFailing(Optional<String> job, long term, boolean failing) {
    if (!failing) {
      failedJobs.remove(job, term);
      return;
    }
    failedJobs.values().removeIf(earlier -> earlier < term);
    if (failedJobs.size() < MAX_FAILED_JOBS) {
      failedJobs.merge(job, term, Math::max);
    }
  }

  TaskStatus status(NodeView view, boolean anyTaskFailing, boolean anyHanging) {
    boolean failing = anyTaskFailing || failedJobs.values().stream().anyMatch(view::holdsLease);
    return new TaskStatus(failures.get(), failing, anyHanging, lastFailure);
  }

  long runsCutShort() {
    return cutShort.get();
  }
}
