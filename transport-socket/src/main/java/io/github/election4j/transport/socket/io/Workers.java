/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

/**
 * The threads on which one member works on requests that may block. The default methods suit a
 * platform with one thread, where no task is running while the transport closes.
 */
@FunctionalInterface
public interface Workers {

  /** Runs a task on a thread of its own. The other methods know of the task before it begins. */
  void execute(Runnable task);

  /** Hides the calling thread from the other methods, so that a task can close the transport. */
  default void excludeCurrentThread() {}

  /** Blocks until the running tasks have ended, and returns false if the deadline passes first. */
  default boolean awaitIdle(Deadline deadline) throws InterruptedException {
    return true;
  }

  default void interruptAll() {}
}
