/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.platform.Scheduler;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs tasks that may block in their order, and {@code afterBatch} when none is left. It borrows
 * one worker of the {@link Scheduler} while it has tasks, and no thread otherwise.
 */
final class BatchWorker {

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final DriverContext context;
  private final String name;
  private final Runnable afterBatch;
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean busy = new AtomicBoolean();

  /** The earliest wake-up that is scheduled. Confined to the tasks. */
  private OptionalLong wakeUpNanos = OptionalLong.empty();

  BatchWorker(DriverContext context, String name, Runnable afterBatch) {
    this.context = context;
    this.name = name;
    this.afterBatch = afterBatch;
  }

  /** Never blocks. For any thread. */
  void submit(Runnable task) {
    tasks.add(task);
    borrowIfIdle();
  }

  /** Runs {@code afterBatch} again by this time. Only for the tasks and {@code afterBatch}. */
  void wakeAt(long atNanos) {
    if (wakeUpNanos.isEmpty() || atNanos - wakeUpNanos.getAsLong() < 0) {
      wakeUpNanos = OptionalLong.of(atNanos);
      context.scheduler().scheduleAt(atNanos, () -> submit(() -> onWakeUp(atNanos)));
    }
  }

  private void onWakeUp(long atNanos) {
    if (wakeUpNanos.equals(OptionalLong.of(atNanos))) {
      wakeUpNanos = OptionalLong.empty();
    }
  }

  private void borrowIfIdle() {
    if (!tasks.isEmpty() && busy.compareAndSet(false, true)) {
      // The caller may be a virtual thread, which must not take the lock of executeBlocking.
      context.scheduler().execute(this::borrow);
    }
  }

  private void borrow() {
    try {
      context.scheduler().executeBlocking(name, loader, this::runBatch);
    } catch (RuntimeException | Error noThread) {
      context
          .log()
          .tryWarning("no thread", "Could not start thread " + name + "; retrying", noThread);
      context.scheduler().schedule(RETRY_NANOS, this::borrow);
    }
  }

  private void runBatch() {
    try {
      for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
        task.run();
      }
      afterBatch.run();
    } catch (RuntimeException | Error failure) {
      context.log().tryWarning("Internal error in thread " + name + "; please report it", failure);
      context.scheduler().schedule(RETRY_NANOS, () -> submit(() -> {}));
    } finally {
      busy.set(false);
      borrowIfIdle();
    }
  }
}
