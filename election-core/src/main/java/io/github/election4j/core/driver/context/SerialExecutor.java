/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.platform.Scheduler;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs tasks one at a time and in order, under a {@link ReentrantLock} that no thread waits for. A
 * thread queues its task and calls {@code tryLock}, and the holder empties the queue. So the thread
 * that has read a message usually processes it, and a descheduled holder blocks no other thread.
 */
public final class SerialExecutor {

  private static final String STEP_FAILED = "Internal error in an election step; please report it";

  private final Scheduler scheduler;
  private final MemberLog log;
  private final Queue<Runnable> queue = new ConcurrentLinkedQueue<>();
  private final ReentrantLock lock = new ReentrantLock();

  public SerialExecutor(Scheduler scheduler, MemberLog log) {
    this.scheduler = scheduler;
    this.log = log;
  }

  /** Runs a task on the calling thread, or leaves it to the thread that holds the lock. */
  public void execute(Runnable task) {
    queue.add(task);
    drain();
  }

  /**
   * Runs a task on a thread of the library. Threads of the application must use this method: their
   * interrupt would close the channel that a step writes to.
   */
  public void executeAsync(Runnable task) {
    queue.add(task);
    scheduler.execute(this::drain);
  }

  /** Fails unless the caller is one of the tasks. */
  public void checkInTask() {
    if (!lock.isHeldByCurrentThread()) {
      throw new IllegalStateException(
          "thread '%s' touches the state of an election; expected a task of its executor"
              .formatted(Thread.currentThread().getName()));
    }
  }

  private void drain() {
    // The queue is checked again after unlock: a thread may have failed in tryLock just before. A
    // task that another task queues is not run reentrantly, but by the inner loop of the holder.
    while (!queue.isEmpty() && !lock.isHeldByCurrentThread() && lock.tryLock()) {
      try {
        for (Runnable next = queue.poll(); next != null; next = queue.poll()) {
          run(next);
        }
      } finally {
        lock.unlock();
      }
    }
  }

  private void run(Runnable task) {
    try {
      task.run();
    } catch (Throwable failure) {
      log.tryWarning(STEP_FAILED, failure);
    }
  }
}
