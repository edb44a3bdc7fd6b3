/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import java.time.Duration;

/** Receives the job events that must be reported to the operator. */
public interface RunLog {

  void report(JobEvent event);

  /** Reports that a run is stuck. Called at most once for each run. */
  void onStuck(StartedRun run, Duration taken);

  /** Reports that a job waits for its old run on {@code member}, for the first such job only. */
  void onOldRunAwaited(String name, String member);

  /** Reports that a job stops waiting, although {@code member} may still be running it. */
  void onOldRunIgnored(String name, String member);

  /**
   * Reports that the job's schedule function has thrown an exception. The function is called again
   * after {@code delay}.
   */
  void onScheduleFailed(String name, Throwable failure, Duration delay);

  void onScheduleRecovered(String name);
}
