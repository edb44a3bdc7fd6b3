/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import java.time.Duration;

/** Gets what an operator must know about a job. */
public interface RunLog {

  void report(JobEvent event);

  /** Called at most once for a run. */
  void onStuck(StartedRun run, Duration taken);

  /** The function of the job's schedule has thrown, and is called again after the delay. */
  void onScheduleFailed(String name, Throwable failure, Duration delay);

  void onScheduleRecovered(String name);
}
