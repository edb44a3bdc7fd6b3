/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import io.github.election4j.Leadership;
import java.util.List;
import java.util.Optional;

/** Gives runs their threads. The simulations replace those threads. */
@FunctionalInterface
public interface TaskLauncher {

  /**
   * Prepares one run on its own thread.
   *
   * @param body throws nothing, because {@link Registered} takes the failures
   * @param onEnd runs on any thread, once, after the body has returned
   */
  OwnThread prepare(Runnable body, Leadership run, Runnable onEnd);

  /**
   * The launcher for one registration, whose runs have the context of the calling thread. {@code
   * job} is empty for a task.
   */
  default TaskLauncher withCallerContext(Optional<String> job) {
    return this;
  }

  /** Borrows the calling thread for one run. */
  default Borrowed borrow(Leadership run) {
    throw new UnsupportedOperationException("a simulation must call CallTrigger.begin");
  }

  /** The runs on the calling thread, from the outermost one. They may belong to any election. */
  default List<Leadership> currentRuns() {
    return List.of();
  }

  /** Runs code that interrupts threads, and may therefore block. Returns at once. */
  default void executeInterrupts(Runnable interrupts) {
    interrupts.run();
  }

  /** Ends the threads that wait for a further run. */
  default void close() {}

  /** The thread of one run. It is interrupted at most once, so that it can clean up undisturbed. */
  interface RunThread {

    /** Closes the channel that the run is using, and so may wait for a disk that hangs. */
    void interrupt();

    /** Blocks until it has noticed its interrupt or ended, for a bounded time. Not for steps. */
    default void awaitInterrupt() {}

    default List<StackTraceElement> stack() {
      return List.of();
    }
  }

  interface OwnThread extends RunThread {

    /** Returns at once. If it throws, the body does not run, and neither does {@code onEnd}. */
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
