/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.platform;

import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/** Everything that the core needs of the operating system, except for files and the network. */
public interface Platform extends Clock {

  /** Starts the timer and the shared threads for the elections of one process. */
  Scheduler newScheduler();

  /** Starts an executor for work that waits for a disk. Its code has this context class loader. */
  DiskExecutor newDiskExecutor(ClassLoader loader);

  /**
   * Likewise for a vote store of the application, with the context of the calling thread. It need
   * not keep its thread between tasks.
   */
  default DiskExecutor newInheritingDiskExecutor() {
    return newDiskExecutor(Thread.currentThread().getContextClassLoader());
  }

  /**
   * An unstarted daemon thread. It inherits no thread locals, and its context class loader is that
   * of the library, because it may serve the elections of several applications.
   */
  Thread newPlatformThread(String name, Runnable body);

  /** Likewise, but virtual. */
  Thread newVirtualThread(String name, Runnable body);

  /**
   * An unstarted daemon thread for code of the application, with the inheritable thread locals and
   * the context class loader of the calling thread.
   */
  default Thread newInheritingThread(boolean virtual, String name, Runnable body) {
    return virtual ? newVirtualThread(name, body) : newPlatformThread(name, body);
  }

  /** Blocks the calling thread as {@link LockSupport#parkNanos} does, by this platform's clock. */
  default void park(long nanos) {
    LockSupport.parkNanos(this, nanos);
  }

  /** Ends the present or the next {@link #park} of {@code thread}. */
  default void unpark(Thread thread) {
    LockSupport.unpark(thread);
  }

  /** A generator for the election timeouts of one machine. */
  RandomGenerator newRandom();

  /** A number that nobody can guess. */
  long nextSecret();

  int availableProcessors();

  /** Whether the heap is so full after a collection that steps may fail or not run. */
  boolean isHeapFull();
}
