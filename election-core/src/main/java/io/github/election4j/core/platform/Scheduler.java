/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.platform;

import io.github.election4j.core.log.MemberLog;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The threads that all elections of a process share. No method blocks. Any thread may call, except
 * where it says otherwise. Tasks must be short and must not block, because leases depend on them.
 */
public interface Scheduler {

  /** Runs a task soon, in the order of the calls, on a platform thread that nobody interrupts. */
  void execute(Runnable task);

  /** Runs a task on the timer's thread after a delay. */
  void schedule(long delayNanos, Runnable task);

  /**
   * Runs a task on the timer's thread, not before a time of {@link Clock#nanoTime}. Tasks with the
   * same time share one wake-up, and the messages that they send leave together.
   */
  void scheduleAt(long atNanos, Runnable task);

  /**
   * Runs a task on the timer's thread once a second until it returns false. A full heap may cost
   * single runs, but does not cancel the task.
   */
  void everySecond(BooleanSupplier task);

  /**
   * Runs a task that may block on a worker, which takes this name and class loader meanwhile. Not
   * for virtual threads, because it takes a lock. Throws if no thread can be started.
   */
  void executeBlocking(String name, ClassLoader loader, Runnable task);

  /**
   * Like {@link #executeBlocking}, but for any thread. It retries until a thread can be started.
   */
  default void submitBlocking(String name, ClassLoader loader, MemberLog log, Runnable task) {
    if (Thread.currentThread().isVirtual()) {
      execute(() -> submitBlocking(name, loader, log, task));
      return;
    }
    try {
      executeBlocking(name, loader, task);
    } catch (RejectedExecutionException shutDown) {
      // The last election has ended, so nothing waits for the task.
    } catch (RuntimeException | Error noThread) {
      log.tryWarning(
          "no thread",
          "Could not start thread " + name + "; retrying. Check the limits on threads and memory",
          noThread);
      schedule(TimeUnit.MILLISECONDS.toNanos(10), () -> submitBlocking(name, loader, log, task));
    }
  }

  /**
   * Parks the calling worker until it is unparked or the time is over. Returns false at once if
   * enough workers are parked, because the threads must not grow with the number of elections.
   */
  default boolean tryParkWorker(long nanos) {
    return false;
  }

  /** Drops the delayed tasks, and ends the threads when the other tasks have run. */
  void shutdown();
}
