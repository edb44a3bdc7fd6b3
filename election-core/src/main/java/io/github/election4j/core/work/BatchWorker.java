/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import io.github.election4j.core.log.LogLevel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs tasks in submission order, and runs {@code afterBatch} after each batch of tasks. The tasks
 * may block. The worker borrows a thread from the {@link WorkHost} while there is work to do, and
 * returns the thread when idle.
 *
 * <p>If more work is expected soon, the worker keeps the thread and waits. Waiting avoids waking
 * the timer and the thread pool, and those wake-ups would account for half of a short run's CPU
 * time.
 */
final class BatchWorker {

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long MAX_PARK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /**
   * The maximum number of tasks in a batch, so that a continuous stream of tasks cannot starve
   * {@code afterBatch}.
   */
  private static final int MAX_BATCH_TASKS = 4_096;

  private final WorkHost host;
  private final String name;
  private final Runnable afterBatch;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean busy = new AtomicBoolean();
  private volatile Optional<Thread> parked = Optional.empty();

  /** The latest time at which the next batch will begin; empty during a batch. */
  private volatile OptionalLong nextBatchNanos = OptionalLong.empty();

  /** When the current batch began; empty between batches. */
  private volatile OptionalLong batchNanos = OptionalLong.empty();

  // The following fields are confined to the thread that runs the batches.

  /** The times of the wake-ups that the host has scheduled, earliest first. */
  private final Deque<Long> wakeUps = new ArrayDeque<>();

  private OptionalLong wantedNanos = OptionalLong.empty();
  private boolean expectsTask;

  BatchWorker(WorkHost host, String name, Runnable afterBatch) {
    this.host = host;
    this.name = name;
    this.afterBatch = afterBatch;
  }

  /** Queues a task without blocking. May be called from any thread. */
  void submit(Runnable task) {
    tasks.add(task);
    wake();
  }

  /**
   * Like {@link #submit}, but does not wake a thread if a batch will begin within {@code nanos}
   * anyway.
   */
  void submitWithin(long nanos, Runnable task) {
    tasks.add(task);
    // Read nextBatchNanos after adding the task. The worker clears nextBatchNanos before draining
    // the queue, so the task cannot be missed.
    OptionalLong next = nextBatchNanos;
    if (next.isEmpty() || next.getAsLong() - host.nanoTime() > nanos) {
      wake();
    }
  }

  /**
   * Returns whether the current batch has lasted at least {@code nanos}. May be called from any
   * thread.
   */
  boolean isInBatchFor(long nanos) {
    OptionalLong began = batchNanos;
    return began.isPresent() && host.nanoTime() - began.getAsLong() >= nanos;
  }

  private void wake() {
    parked.ifPresent(LockSupport::unpark);
    borrowIfIdle();
  }

  /**
   * Requests another run of {@code afterBatch} no later than {@code atNanos}. Earlier requests are
   * discarded after each batch, so {@code afterBatch} must renew its request every time it runs.
   */
  void wakeAt(long atNanos) {
    if (wantedNanos.isEmpty() || atNanos - wantedNanos.getAsLong() < 0) {
      wantedNanos = OptionalLong.of(atNanos);
    }
  }

  /**
   * Indicates that another thread may submit a task soon, so that the worker keeps its thread for a
   * short time. Only {@code afterBatch} may call this method.
   */
  void expectTask() {
    expectsTask = true;
  }

  private void borrowIfIdle() {
    if (!tasks.isEmpty() && busy.compareAndSet(false, true)) {
      host.executeBlocking(name, this::runBatches);
    }
  }

  private void runBatches() {
    try {
      do {
        nextBatchNanos = OptionalLong.empty();
        batchNanos = OptionalLong.of(host.nanoTime());
        for (int count = 0; count < MAX_BATCH_TASKS && !tasks.isEmpty(); count++) {
          tasks.remove().run();
        }
        wantedNanos = OptionalLong.empty();
        expectsTask = false;
        afterBatch.run();
        batchNanos = OptionalLong.empty();
        nextBatchNanos = wantedNanos;
      } while (awaitWork());
      wantedNanos.ifPresent(this::scheduleWakeUp);
    } catch (LinkageError permanent) {
      throw permanent; // WorkHost.guard fails the member.
    } catch (RuntimeException | Error failure) {
      batchNanos = OptionalLong.empty();
      host.wakeAt(host.nanoTime() + RETRY_NANOS, () -> submit(() -> {}));
      String text = "Internal error in the scheduler of jobs; please report it";
      host.log(LogLevel.ERROR, host.leadership().term(), text, text, Optional.of(failure));
    } finally {
      busy.set(false);
      borrowIfIdle();
    }
  }

  /** Returns whether this thread should run another batch. */
  private boolean awaitWork() {
    long nanos = wantedNanos.isEmpty() ? Long.MAX_VALUE : wantedNanos.getAsLong() - host.nanoTime();
    if (nanos > MAX_PARK_NANOS && !expectsTask) {
      return false;
    }
    parked = Optional.of(Thread.currentThread());
    // The queue is read after parked is written, so a task that is added later unparks this thread.
    boolean waited = !tasks.isEmpty() || host.tryPark(Math.min(nanos, MAX_PARK_NANOS));
    parked = Optional.empty();
    return waited;
  }

  private void scheduleWakeUp(long atNanos) {
    if (wakeUps.isEmpty() || atNanos - wakeUps.getFirst() < 0) {
      wakeUps.addFirst(atNanos);
      host.wakeAt(atNanos, () -> submit(() -> wakeUps.remove(atNanos)));
    }
  }
}
