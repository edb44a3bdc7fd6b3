/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import io.github.election4j.Leadership;
import io.github.election4j.LeadershipTask;

/** Gives runs their threads. The simulations replace those threads. */
@FunctionalInterface
public interface TaskLauncher {

  /**
   * Prepares one run on its own thread.
   *
   * @param task throws nothing, because {@link Registered} takes the failures
   * @param onEnd runs on any thread, once, after the task has returned
   */
  OwnThread prepare(LeadershipTask task, Leadership leadership, Runnable onEnd);

  /** The launcher for one registration, whose runs have the context of the calling thread. */
  default TaskLauncher withCallerContext() {
    return this;
  }

  /** Borrows the calling thread for one call. */
  default Borrowed borrow() {
    throw new UnsupportedOperationException("a simulation must call CallTrigger.begin");
  }

  /** The thread of one run. It is interrupted at most once, so that it can clean up undisturbed. */
  interface RunThread {

    /** Interrupts it from the calling thread, which may wait until a channel has closed. */
    void interrupt();

    /** Has another thread interrupt it, and returns at once. */
    void interruptAsync();

    /** Blocks until it has noticed its interrupt or ended, for a bounded time. Not for steps. */
    void awaitInterrupt();

    boolean isCurrentThread();
  }

  interface OwnThread extends RunThread {

    /** Returns at once. If it throws, the task does not run, and neither does {@code onEnd}. */
    void start();
  }

  interface Borrowed extends RunThread {

    /**
     * Ends the run and clears its interrupt; none comes later. Called once, on the thread itself.
     *
     * @return whether the run was interrupted, and no code outside of it must learn of that
     */
    boolean giveBack();
  }
}
