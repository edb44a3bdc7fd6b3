/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.platform;

import io.github.election4j.spi.Turn;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Runs the queued tasks of one thread in one {@link Turn}, so that a transport can write the
 * messages of many elections together. Allocates nothing itself, and so works with a full heap.
 */
final class TaskBatch {

  /** Long enough for the heartbeats of hundreds of elections, and short beside a lease. */
  static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private static final Runnable NOTHING = TaskBatch::doNothing;

  private final Queue<Runnable> queue;
  private final Runnable batch = this::runBatch;
  private Runnable first = NOTHING;

  TaskBatch(Queue<Runnable> queue) {
    this.queue = queue;
  }

  /** Runs a task, then those of the queue until it is empty or {@link #MAX_NANOS} have passed. */
  void run(Runnable task) {
    first = task;
    try {
      Turn.take(batch);
    } finally {
      first = NOTHING;
    }
  }

  /** Messages leave when the turn ends, so it ends in time although more tasks wait. */
  private void runBatch() {
    long end = System.nanoTime() + MAX_NANOS;
    Runnable next = first;
    while (next != null) {
      next.run();
      next = System.nanoTime() - end < 0 ? queue.poll() : null;
    }
  }

  private static void doNothing() {}
}
