/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.platform;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * A {@link ScheduledExecutorService} with one thread for all timers, one more thread for tasks that
 * other threads hand over, and workers on demand.
 *
 * <p>Virtual threads never take a lock of the timer: they hand their calls to {@link #execute},
 * which takes none. A virtual thread that waited for the lock might find no free carrier when its
 * turn came, and every thread behind it, and so every lease, would wait.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A timer task has no result, and logs its failure.
final class SystemScheduler implements Scheduler {

  private static final long WORKER_KEEP_ALIVE_SECONDS = 2;
  private static final int MAX_PARKED_WORKERS = 2;
  private static final String IDLE_WORKER = "election-worker";

  private final ScheduledThreadPoolExecutor timer;
  private final ThreadPoolExecutor workers;
  private final Semaphore parking = new Semaphore(MAX_PARKED_WORKERS);
  private final Queue<BooleanSupplier> periodic = new ConcurrentLinkedQueue<>();
  private final BlockingQueue<Runnable> handedOver = new LinkedTransferQueue<>();
  private volatile boolean shutDown;

  /** Times are kept relative to this one, because {@code nanoTime} itself may overflow. */
  private final long originNanos = System.nanoTime();

  /** Guards {@link #deadlines}. */
  private final ReentrantLock lock = new ReentrantLock();

  /** The tasks of {@link #scheduleAt} by their time. Each time has one task in {@link #timer}. */
  private final NavigableMap<Long, List<Runnable>> deadlines = new TreeMap<>();

  /** The tasks whose time has come. Used by the timer's thread alone. */
  private final Queue<Runnable> due = new ArrayDeque<>();

  private final TaskBatch dueBatch = new TaskBatch(due);

  private SystemScheduler(Platform platform) {
    timer =
        new ScheduledThreadPoolExecutor(
            1,
            body -> platform.newPlatformThread("election-timer", body),
            new ThreadPoolExecutor.DiscardPolicy());
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    workers =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            WORKER_KEEP_ALIVE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            body -> platform.newPlatformThread(IDLE_WORKER, body));
  }

  static SystemScheduler start(Platform platform) {
    SystemScheduler scheduler = new SystemScheduler(platform);
    platform.newPlatformThread("election-steps", scheduler::runHandedOver).start();
    // One task for all elections, scheduled once: it still runs when there is no memory for
    // another.
    scheduler.timer.scheduleWithFixedDelay(scheduler::runPeriodic, 1, 1, TimeUnit.SECONDS);
    return scheduler;
  }

  @Override
  public void execute(Runnable task) {
    handedOver.add(task);
  }

  private void runHandedOver() {
    TaskBatch batch = new TaskBatch(handedOver);
    while (!shutDown || !handedOver.isEmpty()) {
      try {
        batch.run(handedOver.take());
      } catch (Throwable failure) {
        // The tasks of other elections must still run. Steps log their own failures.
      }
    }
  }

  @Override
  public void schedule(long delayNanos, Runnable task) {
    if (Thread.currentThread().isVirtual()) {
      execute(() -> schedule(delayNanos, task));
      return;
    }
    timer.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void scheduleAt(long atNanos, Runnable task) {
    if (Thread.currentThread().isVirtual()) {
      execute(() -> scheduleAt(atNanos, task));
      return;
    }
    lock.lock();
    try {
      List<Runnable> sameTime = deadlines.get(atNanos - originNanos);
      if (sameTime == null) {
        sameTime = new ArrayList<>();
        schedule(atNanos - System.nanoTime(), this::runDue);
        deadlines.put(atNanos - originNanos, sameTime);
      }
      sameTime.add(task);
    } finally {
      lock.unlock();
    }
  }

  /** Runs the tasks of all times that have come, so a late timer sends their messages together. */
  private void runDue() {
    lock.lock();
    try {
      long now = System.nanoTime() - originNanos;
      while (!deadlines.isEmpty() && deadlines.firstKey() <= now) {
        due.addAll(deadlines.firstEntry().getValue());
        deadlines.pollFirstEntry();
      }
    } finally {
      lock.unlock();
    }
    while (!due.isEmpty()) {
      try {
        dueBatch.run(due.remove());
      } catch (Throwable failure) {
        // The other tasks have no wake-up left, so they must run now.
      }
    }
  }

  /** The timer's own queue, for tests of its size and its lock. */
  BlockingQueue<Runnable> timerQueue() {
    return timer.getQueue();
  }

  @Override
  public void everySecond(BooleanSupplier task) {
    periodic.add(task);
  }

  private void runPeriodic() {
    try {
      for (Iterator<BooleanSupplier> tasks = periodic.iterator(); tasks.hasNext(); ) {
        if (!runOnce(tasks.next())) {
          tasks.remove();
        }
      }
    } catch (Throwable noMemory) {
      // The iterator needs memory, and the timer never again runs a periodic task that has thrown.
    }
  }

  /** Returns whether the task must run again. */
  private static boolean runOnce(BooleanSupplier task) {
    try {
      return task.getAsBoolean();
    } catch (Throwable noMemory) {
      // The next task, or this one in a second, may find memory.
      return true;
    }
  }

  @Override
  public void executeBlocking(String name, ClassLoader loader, Runnable task) {
    workers.execute(() -> {
      Thread worker = Thread.currentThread();
      worker.setName(name);
      worker.setContextClassLoader(loader);
      try {
        task.run();
      } finally {
        worker.setContextClassLoader(SystemScheduler.class.getClassLoader());
        worker.setName(IDLE_WORKER);
      }
    });
  }

  @Override
  public boolean tryParkWorker(long nanos) {
    if (!parking.tryAcquire()) {
      return false;
    }
    LockSupport.parkNanos(nanos);
    parking.release();
    return true;
  }

  @Override
  public void shutdown() {
    shutDown = true;
    timer.shutdown();
    workers.shutdown();
    // Wakes the thread that waits for tasks, so that it sees the flag.
    execute(() -> {});
  }
}
