/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.platform;

import java.util.random.RandomGenerator;

/** Everything that the core needs of the operating system, except for files and the network. */
public interface Platform extends Clock {

  /** Starts the timer and the shared threads for the elections of one process. */
  Scheduler newScheduler();

  /** Starts an executor for work that waits for a disk. Its code has this context class loader. */
  DiskExecutor newDiskExecutor(ClassLoader loader);

  /**
   * An unstarted daemon thread. Its context class loader is that of the library, because a thread
   * that serves several elections must not keep the loader of the first application alive.
   */
  Thread newPlatformThread(String name, Runnable body);

  /** An unstarted virtual thread. */
  Thread newVirtualThread(String name, Runnable body);

  /** A generator for the election timeouts of one machine. */
  RandomGenerator newRandom();

  /** A number that nobody can guess. */
  long nextSecret();

  int availableProcessors();

  /** Whether the heap is so full after a collection that steps may fail or not run. */
  boolean isHeapFull();
}
