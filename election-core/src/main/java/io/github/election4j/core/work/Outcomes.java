/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import io.github.election4j.JobCutShortException;
import io.github.election4j.JobStatus.Outcome;
import io.github.election4j.TaskStatus;
import io.github.election4j.core.log.LogLevel;
import io.github.election4j.core.schedule.JobEvent;
import io.github.election4j.core.schedule.StartedRun;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Logs and counts the runs that have failed or were cut short. Thread-safe. */
final class Outcomes {

  /** Bounds {@link #failedJobs} if an application uses a different job name for each run. */
  private static final int MAX_FAILED_JOBS = 1_024;

  private static final int MAX_NAMED_JOBS = 3;

  /**
   * The maximum number of unfinished runs that are logged in one batch. The log queue holds 1,024
   * lines, and a new leader can find 10,000 unfinished runs at once.
   */
  private static final int MAX_LOGGED_RUNS = 500;

  /**
   * A failure in a term. Only the exception's class is kept, because the failure is published in
   * {@code ElectionHealth.detail()}, and the exception's message may contain secrets.
   */
  private record Failure(long term, Class<?> type) {}

  /** Passes the stack trace of a stuck run to the log. This exception is never thrown. */
  private static final class StackOfRun extends Exception {
    private static final long serialVersionUID = 1;

    StackOfRun(List<StackTraceElement> stack) {
      super("where the run is now");
      setStackTrace(stack.toArray(StackTraceElement[]::new));
    }
  }

  private final WorkHost host;
  private final AtomicLong unfinished = new AtomicLong();
  private final AtomicLong failures = new AtomicLong();
  private final AtomicLong cutShort = new AtomicLong();
  private volatile Optional<Throwable> lastFailure = Optional.empty();

  /** The jobs whose latest run failed, keyed by job name. */
  private final Map<String, Failure> failedJobs = new ConcurrentHashMap<>();

  /** The latest failure of each failing schedule function, by job name. */
  private final Map<String, Failure> failedSchedules = new ConcurrentHashMap<>();

  private final Set<StartedRun> stuck = ConcurrentHashMap.newKeySet();

  /** Confined to the {@link BatchWorker} that schedules the jobs. */
  private int unfinishedInBatch;

  Outcomes(WorkHost host) {
    this.host = host;
  }

  /**
   * Logs that a registered task threw an exception as a result of being stopped, for example when
   * the leadership ended. Such an exception is not counted as a failure.
   */
  void onTaskStopped(Run run, Throwable thrown) {
    if (!(thrown instanceof InterruptedException) && run.markReported(thrown)) {
      String text = "A task was told to stop, and ended with " + thrown;
      host.log(LogLevel.INFO, run.term(), "task stopped", text, Optional.empty());
    }
  }

  void onFailure(Run run, Optional<String> job, Throwable thrown) {
    if (run.markReported(thrown)) {
      lastFailure = Optional.of(thrown);
      String topic = subject(job) + " failed with " + thrown.getClass().getName();
      // The failure number keeps the log from merging different failures into one line.
      String text = topic + " (failure " + failures.incrementAndGet() + ")";
      host.log(LogLevel.ERROR, run.term(), topic, text, Optional.of(thrown));
    }
  }

  /**
   * Reports the end of a call of {@code runJobIfLeader}. If the call was cut short, returns the
   * exception for a job's caller.
   */
  Optional<JobCutShortException> onCallEnded(Run run, String job, Optional<Throwable> thrown) {
    // A call is never repeated, so its caller gets the job's own result even during a hand-over.
    if (run.outcome(thrown, /* mayRepeat= */ false) == Outcome.INTERRUPTED) {
      return Optional.of(onCutShort(run, job, thrown, ""));
    }
    onFinished(run, job, thrown);
    return Optional.empty();
  }

  /** Reports the end of a run that the timetable has started. */
  void onScheduledRunEnded(
      Run run, StartedRun started, Outcome outcome, Optional<Throwable> thrown) {
    String job = started.name();
    // The lack of a thread is logged as a failure, even if the run will be repeated.
    if (outcome != Outcome.INTERRUPTED || run.lacksThread) {
      onFinished(run, job, thrown);
    } else {
      thrown
          .filter(Error.class::isInstance)
          .ifPresent(error -> onFailure(run, Optional.of(job), error));
      onCutShort(run, job, thrown, ". " + started.describeRepetition());
    }
  }

  private void onFinished(Run run, String job, Optional<Throwable> thrown) {
    setFailing(job, run.term(), thrown);
    // Checked after setFailing(), so that either this thread or forgetJob() removes the failure
    // of a job whose registration is closed.
    if (run.isCancelled()) {
      failedJobs.remove(job);
    }
    thrown.ifPresent(failure -> onFailure(run, Optional.of(job), failure));
  }

  void onScheduleFailed(String name, long term, Throwable thrown, Duration delay) {
    failedSchedules.put(name, new Failure(term, thrown.getClass()));
    lastFailure = Optional.of(thrown);
    String topic = "Job '" + name + "' cannot run, because the function of its schedule failed";
    String text =
        "%s (failure %d). The function is called again in %d s."
            .formatted(topic, failures.incrementAndGet(), delay.toSeconds());
    host.log(LogLevel.ERROR, term, topic, text, Optional.of(thrown));
  }

  void onRecovered(Optional<String> job, long term, String evidence) {
    String topic = subject(job) + " has recovered";
    host.log(LogLevel.INFO, term, topic, topic + ": " + evidence + ".", Optional.empty());
  }

  void onScheduleRecovered(String name) {
    failedSchedules.remove(name);
  }

  void onStuck(StartedRun run, Duration taken) {
    if (!stuck.add(run)) {
      return;
    }
    Optional<List<StackTraceElement>> stack = run.stack();
    // A manual clock can jump ahead before a thread has had any time to begin.
    boolean starved = stack.isEmpty() && host.hasRealClock();
    String topic = "Job '" + run.name() + (starved ? "' cannot start" : "' seems to be stuck");
    String form =
        starved
            ? "%s: the virtual thread for its run of %s has not begun after %d s. Other virtual"
                + " threads probably occupy all carrier threads, for example by computing."
                + " Set platform-threads."
            : "%s: its run of %s has taken %d s, which is longer than its period. The job does not"
                + " run again until this run ends, so give its blocking calls a timeout.";
    String text = form.formatted(topic, run.scheduledTime(), taken.toSeconds());
    host.log(LogLevel.WARNING, run.term(), topic, text, stack.map(StackOfRun::new));
  }

  void onRunEnded(StartedRun run) {
    if (stuck.remove(run)) {
      String text = "Job '" + run.name() + "' is no longer stuck.";
      host.log(LogLevel.INFO, run.term(), text, text, Optional.empty());
    }
  }

  void onOldRunAwaited(String name, String member) {
    String text =
        "Job '%s' is waiting for its previous run, which member %s may still be running. If that"
            + " run hangs, restart member %2$s.";
    warnOfOldRun("old run awaited on " + member, text.formatted(name, member));
  }

  void onOldRunIgnored(String name, String member) {
    String text =
        "Job '%s' starts although member %s may still be running it. Check that member, and"
            + " restart it if its run hangs.";
    warnOfOldRun("old run ignored on " + member, text.formatted(name, member));
  }

  /** The topic omits the job, so that a failover with many running jobs does not flood the log. */
  private void warnOfOldRun(String topic, String text) {
    host.log(LogLevel.WARNING, host.leadership().term(), topic, text, Optional.empty());
  }

  int stuckRuns() {
    return stuck.size();
  }

  /**
   * Returns the descriptions of the first few stuck or failing jobs, for {@code
   * ElectionHealth.detail()}.
   */
  List<String> troubles() {
    Stream<String> runs =
        failedJobs.entrySet().stream()
            .filter(each -> isPresent(each.getValue()))
            .map(each -> "job '" + each.getKey() + "'" + describe(each.getValue().type()));
    Stream<String> schedules =
        failedSchedules.entrySet().stream()
            .filter(each -> isPresent(each.getValue()))
            .map(each ->
                "the schedule of job '" + each.getKey() + "'" + describe(each.getValue().type()));
    List<String> all =
        Stream.concat(
                stuck.stream().map(run -> "job '" + run.name() + "' is stuck").sorted(),
                Stream.concat(schedules, runs).sorted())
            .toList();
    return all.size() <= MAX_NAMED_JOBS
        ? all
        : Stream.concat(
                all.stream().limit(MAX_NAMED_JOBS),
                Stream.of((all.size() - MAX_NAMED_JOBS) + " more jobs are stuck or failing"))
            .toList();
  }

  static String describe(Class<?> failure) {
    return " has failed with " + failure.getName() + ": see the log";
  }

  private boolean isPresent(Failure failure) {
    return host.holdsLease(failure.term());
  }

  /** Called on the {@link BatchWorker} that schedules the jobs. */
  void onEvent(JobEvent event) {
    if (event.kind().isUnfinished()) {
      unfinished.incrementAndGet();
      if (++unfinishedInBatch > MAX_LOGGED_RUNS) {
        return;
      }
    }
    host.log(event);
  }

  /** Called on the {@link BatchWorker} that schedules the jobs. */
  void onBatchEnded() {
    if (unfinishedInBatch > MAX_LOGGED_RUNS) {
      String text =
          (unfinishedInBatch - MAX_LOGGED_RUNS)
              + " more unfinished or skipped runs are not logged. Election.jobs() lists their jobs"
              + " with the last outcome UNKNOWN or INTERRUPTED.";
      host.log(LogLevel.WARNING, host.leadership().term(), text, text, Optional.empty());
    }
    unfinishedInBatch = 0;
  }

  long runsUnfinished() {
    return unfinished.get();
  }

  private JobCutShortException onCutShort(
      Run run, String job, Optional<Throwable> thrown, String advice) {
    if (thrown.orElse(null) instanceof JobCutShortException inner && !run.markReported(inner)) {
      return inner;
    }
    JobCutShortException cut =
        new JobCutShortException(
            "%s was interrupted in term %d, so its work may be incomplete: %s"
                .formatted(subject(Optional.of(job)), run.term(), run.whyCutShort()));
    thrown.ifPresent(cut::initCause);
    if (run.markReported(cut)) {
      cutShort.incrementAndGet();
      String overlap =
          run.hasOutlastedLease()
              ? ". The run ended after its lease, so it may have overlapped the next leader's work."
                  + " To make that harmless, use the term as a fencing token. A scheduled job"
                  + " should also check ScheduledRun.isValid() before each step, and throw if false"
              : "";
      String threw = thrown.map(cause -> ". It threw " + cause).orElse("");
      String text = cut.getMessage() + advice + overlap + threw;
      host.log(LogLevel.WARNING, run.term(), "run interrupted", text, Optional.empty());
    }
    return cut;
  }

  /**
   * Removes the failures of a job that will not run again, so that the job is no longer reported as
   * failing.
   */
  void forgetJob(String name) {
    failedJobs.remove(name);
    failedSchedules.remove(name);
  }

  private static String subject(Optional<String> job) {
    return job.map(name -> "Job '" + name + "'").orElse("A task");
  }

  /**
   * Records whether the latest run of a job has failed. Not called for a run that was cut short.
   */
  private void setFailing(String job, long term, Optional<Throwable> failure) {
    if (failure.isEmpty()) {
      Failure known = failedJobs.get(job);
      if (known != null && known.term() == term && failedJobs.remove(job, known)) {
        onRecovered(Optional.of(job), term, "its latest run has succeeded");
      }
      return;
    }
    failedJobs.values().removeIf(earlier -> earlier.term() < term);
    if (failedJobs.size() < MAX_FAILED_JOBS) {
      failedJobs.merge(
          job,
          new Failure(term, failure.get().getClass()),
          (known, latest) -> known.term() > term ? known : latest);
    }
  }

  TaskStatus status(boolean anyTaskFailing, boolean anyHanging) {
    boolean failing =
        anyTaskFailing
            || Stream.concat(failedJobs.values().stream(), failedSchedules.values().stream())
                .anyMatch(this::isPresent);
    return new TaskStatus(failures.get(), failing, anyHanging, lastFailure);
  }

  long runsCutShort() {
    return cutShort.get();
  }
}
