/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import java.time.Duration;

/** Gets what an operator must know about a job. {@code text} follows the job's quoted name. */
public interface RunLog {

  void inform(String name, String text);

  void warn(String name, String text);

  /** A run has not finished, or may not have. Also warns. */
  void onUnfinished(String name, String text);

  /** Called at most once for a run. */
  void onStuck(StartedRun run, Duration taken);

  /** The function of the job's schedule has thrown, and is called again after the delay. */
  void onScheduleFailed(String name, Throwable failure, Duration delay);

  void onScheduleRecovered(String name);
}
