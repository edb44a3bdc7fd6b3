/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs tasks that may block in their order, and {@code afterBatch} when none is left. It borrows a
 * thread of the host while it has tasks, and holds no thread otherwise.
 */
final class BatchWorker {

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final WorkHost host;
  private final String name;
  private final Runnable afterBatch;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean busy = new AtomicBoolean();

  /** The wake-ups that are scheduled, from the earliest. Confined to the tasks. */
  private final Deque<Long> wakeUps = new ArrayDeque<>();

  BatchWorker(WorkHost host, String name, Runnable afterBatch) {
    this.host = host;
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
    if (wakeUps.isEmpty() || atNanos - wakeUps.getFirst() < 0) {
      wakeUps.addFirst(atNanos);
      host.wakeAt(atNanos, () -> submit(() -> wakeUps.remove(atNanos)));
    }
  }

  private void borrowIfIdle() {
    if (!tasks.isEmpty() && busy.compareAndSet(false, true)) {
      host.executeBlocking(name, this::runBatch);
    }
  }

  private void runBatch() {
    try {
      for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
        task.run();
      }
      afterBatch.run();
    } catch (RuntimeException | Error failure) {
      host.wakeAt(host.nanoTime() + RETRY_NANOS, () -> submit(() -> {}));
      String text = "Internal error in the scheduler of jobs; please report it";
      host.log(Level.WARNING, host.leadership().term(), text, text, Optional.of(failure));
    } finally {
      busy.set(false);
      borrowIfIdle();
    }
  }
}
