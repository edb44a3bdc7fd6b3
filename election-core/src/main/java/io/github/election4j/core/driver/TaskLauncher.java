/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.Leadership;
import io.github.election4j.LeadershipTask;

/** Gives the tasks of the application their threads. {@link TaskTracker} decides when they run. */
@FunctionalInterface
public interface TaskLauncher {

  /**
   * Prepares one run of a task.
   *
   * @param onEnd runs on any thread, once, after the task has returned or if it cannot be started
   */
  Run prepare(LeadershipTask task, Leadership leadership, Runnable onEnd);

  /** One run of a task. A run is interrupted at most once, so that it can clean up undisturbed. */
  interface Run {

    /** Returns at once, and does not throw. */
    void start();

    /** Interrupts it from the calling thread, which may wait until a channel has closed. */
    void interrupt();

    /** Has another thread interrupt it, and returns at once. */
    void interruptAsync();

    /** Blocks until it has noticed its interrupt or ended, for a bounded time. Not for steps. */
    void awaitInterrupt();

    boolean isCurrentThread();
  }
}
