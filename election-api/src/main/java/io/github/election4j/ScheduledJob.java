/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

/**
 * Work that the leader does on a schedule: see {@link Election#schedule}.
 *
 * @since 0.1
 */
@FunctionalInterface
public interface ScheduledJob {

  /**
   * Performs one run of the job. By default, each run has its own virtual thread. With {@link
   * ElectionBuilder#platformThreads()}, consecutive runs of a job can share a thread, so a {@link
   * ThreadLocal} can keep its value from one run to the next.
   *
   * <p>Begin and commit a transaction inside this method, because a hand-over does not wait for
   * work on other threads.
   *
   * <p>Do not let a worker thread or a handler of fatal errors call {@link System#exit}; throw an
   * exception instead. A run that then throws, or waits for that thread, counts as interrupted and
   * not as a crash. So the limit of three starts does not apply, and {@link
   * Schedule#atLeastOnceWithin} repeats the run on each later leader until its time has passed. To
   * stop the repetitions sooner, restart the members with the job switched off or without that
   * option.
   *
   * @param run the term and the scheduled time of this run; never null
   * @throws Exception if the run fails. The exception is logged at ERROR and counted in {@link
   *     Election#tasks()}, and the schedule continues. An exception is not a failure if the run
   *     counts as {@linkplain JobStatus.Outcome#INTERRUPTED interrupted}
   */
  void run(ScheduledRun run) throws Exception;
}
