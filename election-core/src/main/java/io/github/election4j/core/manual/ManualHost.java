/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.manual;

import io.github.election4j.Registration;
import io.github.election4j.core.log.LogLevel;
import io.github.election4j.core.schedule.Now;
import io.github.election4j.core.work.ThreadTaskLauncher;
import io.github.election4j.core.work.WorkHost;
import io.github.election4j.internal.engine.ManualMember;
import io.github.election4j.internal.log.Loggers;
import io.github.election4j.wire.PlainText;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/** The clock, threads and log of a {@link DefaultManualMember}. An idle election has no thread. */
abstract class ManualHost implements WorkHost, ThreadTaskLauncher.Threads {

  /** The logger of the module that has {@code ManualElection}. */
  private static final String LOGGER = "io.github.election4j.transport.inmemory";

  private final Executor workers =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          1,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          body -> newPlatformThread("worker", body));

  private final ManualMember.Plan plan;

  /** Empty if the election follows the real clocks. */
  final Optional<ManualClock> clock;

  /**
   * Guards {@link #blockingTasks}. While it is held at a count of 0, the job records are stable.
   */
  private final ReentrantLock lock = new ReentrantLock();

  private final Condition idle = lock.newCondition();

  /** The number of tasks of {@link #executeBlocking} that have not ended. */
  private int blockingTasks;

  ManualHost(ManualMember.Plan plan) {
    this.plan = plan;
    clock = plan.start().map(ManualClock::new);
  }

  @Override
  public long nanoTime() {
    return now().nanos();
  }

  @Override
  public Now now() {
    return clock.map(ManualClock::now).orElse(new Now(System.nanoTime(), Instant.now()));
  }

  @Override
  public boolean hasRealClock() {
    return clock.isEmpty();
  }

  @Override
  public Instant earliestTick() {
    return plan.earliestTick();
  }

  /** A pause between batches would never end while a manual clock stands still. */
  @Override
  public long batchNanos(int jobs) {
    return clock.isPresent() ? 0 : WorkHost.super.batchNanos(jobs);
  }

  /** Waits until the scheduler has no work and a condition holds. Returns false on a timeout. */
  boolean awaitIdle(BooleanSupplier condition, Duration timeout) throws InterruptedException {
    long leftNanos = TimeUnit.NANOSECONDS.convert(timeout);
    lock.lockInterruptibly();
    try {
      while (blockingTasks > 0 || !condition.getAsBoolean()) {
        if (leftNanos <= 0) {
          return false;
        }
        leftNanos = idle.awaitNanos(leftNanos);
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  private void countBlockingTasks(int change) {
    lock.lock();
    try {
      blockingTasks += change;
      idle.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Always in real time, so that a grace period ends even if nobody advances the clock. */
  @Override
  public Registration executeAfter(long delayNanos, Runnable task) {
    CompletableFuture<Boolean> due =
        new CompletableFuture<Boolean>().completeOnTimeout(true, delayNanos, TimeUnit.NANOSECONDS);
    var _ = due.thenRun(() -> execute(task));
    return () -> due.cancel(false);
  }

  @Override
  public void executeBlocking(String purpose, Runnable task) {
    countBlockingTasks(1);
    workers.execute(() -> {
      try {
        task.run();
      } finally {
        countBlockingTasks(-1);
      }
    });
  }

  @Override
  public void wakeAt(long atNanos, Runnable task) {
    if (clock.isPresent()) {
      clock.get().wakeAt(atNanos, task);
    } else {
      CompletableFuture.delayedExecutor(atNanos - nanoTime(), TimeUnit.NANOSECONDS, Runnable::run)
          .execute(task);
    }
  }

  @Override
  public void log(LogLevel level, long term, String topic, String text, Optional<Throwable> cause) {
    log(level, PlainText.line(text), cause);
  }

  /** Logs on the calling thread, because no lease depends on that thread. */
  void log(LogLevel level, String text, Optional<Throwable> cause) {
    Loggers.get(LOGGER).log(System.Logger.Level.valueOf(level.name()), text, cause.orElse(null));
  }

  @Override
  public Thread newUserThread(String purpose, Runnable body) {
    return (plan.platformThreads() ? Thread.ofPlatform().daemon() : Thread.ofVirtual())
        .name(name(purpose))
        .unstarted(body);
  }

  @Override
  public Thread newPlatformThread(String purpose, Runnable body) {
    return Thread.ofPlatform()
        .daemon()
        .inheritInheritableThreadLocals(false)
        .name(name(purpose))
        .unstarted(body);
  }

  @Override
  public String name(String purpose) {
    return "election-manual-" + purpose;
  }
}
