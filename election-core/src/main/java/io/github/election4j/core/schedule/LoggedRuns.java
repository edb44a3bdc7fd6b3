/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import io.github.election4j.JobStatus.Outcome;
import io.github.election4j.core.schedule.JobEvent.Kind;
import io.github.election4j.core.schedule.StartedRun.Cause;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/**
 * Logs the start and the end of each run of a job whose period is an hour or more, so that an
 * operator can see in the log whether a nightly job has run. Not thread-safe.
 */
final class LoggedRuns {
  private static final Duration MIN_PERIOD = Duration.ofHours(1);
  private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * Limits the number of logged runs. Otherwise 10,000 jobs with the same tick would overflow the
   * log queue and cause warnings to be dropped.
   */
  private static final int MAX_RUNS_PER_SECOND = 200;

  private final RunLog log;

  /** The runs in progress whose start was logged. */
  private final Set<StartedRun> logged = new HashSet<>();

  private long second;
  private int runsInSecond;

  LoggedRuns(RunLog log) {
    this.log = log;
  }

  void onStarted(StartedRun run) {
    if (run.job.periodOf(run).filter(period -> period.compareTo(MIN_PERIOD) < 0).isPresent()) {
      return;
    }
    long startSecond = run.started().nanos() / SECOND_NANOS;
    runsInSecond = startSecond == second ? runsInSecond + 1 : 1;
    second = startSecond;
    if (runsInSecond <= MAX_RUNS_PER_SECOND) {
      logged.add(run);
      report(Kind.STARTED, run, "has started %s.".formatted(describe(run)));
    }
  }

  void onEnded(StartedRun run, Outcome outcome, Now now) {
    if (logged.remove(run)) {
      double seconds = (double) (now.nanos() - run.started().nanos()) / SECOND_NANOS;
      String end = String.format(Locale.ROOT, " after %.3f s: %s.", seconds, outcome);
      report(Kind.ENDED, run, "has ended " + describe(run) + end);
    }
  }

  private static String describe(StartedRun run) {
    return run.cause() == Cause.CALL ? "a run by hand" : "its run of " + run.scheduledTime();
  }

  private void report(Kind kind, StartedRun run, String detail) {
    log.report(new JobEvent(kind, run.name(), run.scheduledTime(), detail));
  }
}
