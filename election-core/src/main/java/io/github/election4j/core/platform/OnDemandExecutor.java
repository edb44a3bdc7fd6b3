/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.platform;

import io.github.election4j.core.log.MemberLog;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs tasks one at a time and in order, and has a thread only while there are tasks. Each task
 * happens before the next. {@link #execute} takes no lock and starts no thread, so steps may call
 * it.
 */
public final class OnDemandExecutor implements DiskExecutor {

  private static final String TASK_FAILED = "A call to a vote store or monitoring plug-in failed";

  private final MemberLog log = MemberLog.withoutMember();
  private final ThreadLimiter limiter;
  private final Executor threads;
  private final Queue<Runnable> queue = new ConcurrentLinkedQueue<>();

  /** Whether a {@link #drain} waits or runs. Stays set after the last one. */
  private final AtomicBoolean draining = new AtomicBoolean();

  private final AtomicBoolean shutDown = new AtomicBoolean();

  /** Set by the last task. */
  private volatile boolean ended;

  /** The caller must shut the executor down, or the limiter keeps its dispatcher. */
  public OnDemandExecutor(ThreadLimiter limiter, Executor threads) {
    this.limiter = limiter;
    this.threads = threads;
    limiter.acquire();
  }

  @Override
  public void execute(Runnable task) {
    // Added first: a task that sees no shutdown afterwards is ahead of the last task in the queue.
    queue.add(task);
    if (shutDown.get() && queue.remove(task)) {
      throw new RejectedExecutionException("the executor was shut down");
    }
    requestThread();
  }

  @Override
  public void shutdown() {
    if (shutDown.compareAndSet(false, true)) {
      queue.add(() -> ended = true);
      requestThread();
    }
  }

  private void requestThread() {
    if (draining.compareAndSet(false, true)) {
      try {
        limiter.submit(threads, this::drain);
      } catch (Error noMemory) {
        draining.set(false);
        throw noMemory;
      }
    }
  }

  private void drain() {
    do {
      for (Runnable next = queue.poll(); next != null; next = queue.poll()) {
        run(next);
        if (ended) {
          limiter.release();
          return;
        }
      }
      draining.set(false);
      // A task that came just before the flag was cleared has requested no thread.
    } while (!queue.isEmpty() && draining.compareAndSet(false, true));
  }

  /** Never throws, or {@link #draining} would stay set and no further task would run. */
  private void run(Runnable task) {
    // An interrupt that the previous task has left would close the file channel of this one.
    Thread.interrupted();
    try {
      task.run();
    } catch (Throwable failure) {
      log.tryWarning(TASK_FAILED, failure);
    }
  }
}
