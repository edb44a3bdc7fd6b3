/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Delivers the one interrupt of a run, and none after {@link #leave}.
 *
 * <p>Runs of different elections can be nested on one thread, which has only one interrupt flag. So
 * a run that clears its interrupt leaves it to the enclosing runs that were interrupted meanwhile.
 */
abstract class InterruptibleThread implements TaskLauncher.RunThread {

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** How often to poll for the delivery of an interrupt, and then for the task to notice it. */
  private static final int MAX_DELIVERY_POLLS = 1_000;

  private static final int MAX_NOTICE_POLLS = 50;

  /** The runs on the current thread, from the outermost one. */
  private static final ThreadLocal<List<InterruptibleThread>> ENTERED =
      ThreadLocal.withInitial(List::of);

  private final Executor interrupter;
  private final Thread thread;

  /** Taken by the interrupt or by {@link #leave}, whichever comes first. */
  private final AtomicBoolean claimed = new AtomicBoolean();

  private final CompletableFuture<Void> delivered = new CompletableFuture<>();

  /** False if the interrupt found the flag set, which then belongs to somebody else. */
  private volatile boolean ownsFlag;

  private volatile boolean left;

  // Used by the run's thread alone.
  private List<InterruptibleThread> enclosing = List.of();
  private List<InterruptibleThread> uninterruptedAtEntry = List.of();

  InterruptibleThread(Executor interrupter, Thread thread) {
    this.interrupter = interrupter;
    this.thread = thread;
  }

  /** Called on the thread, before the task. */
  final void enter() {
    enclosing = ENTERED.get();
    uninterruptedAtEntry = enclosing.stream().filter(run -> !run.delivered.isDone()).toList();
    ENTERED.set(Stream.concat(enclosing.stream(), Stream.of(this)).toList());
  }

  /** Called on the thread, after the task. See {@link TaskLauncher.Borrowed#giveBack}. */
  final boolean leave() {
    left = true;
    if (enclosing.isEmpty()) {
      ENTERED.remove();
    } else {
      ENTERED.set(enclosing);
    }
    if (claimed.compareAndSet(false, true)) {
      return false;
    }
    delivered.join();
    if (!ownsFlag) {
      return false;
    }
    boolean wasSet = Thread.interrupted();
    // Read after the flag was cleared: an interrupt that is claimed later sets it again itself.
    List<InterruptibleThread> heirs =
        uninterruptedAtEntry.stream().filter(run -> run.claimed.get()).toList();
    for (InterruptibleThread heir : heirs) {
      heir.delivered.join();
      heir.ownsFlag = true;
    }
    if (wasSet && !heirs.isEmpty()) {
      thread.interrupt();
    }
    return heirs.isEmpty();
  }

  @Override
  public final void interrupt() {
    if (claimed.compareAndSet(false, true)) {
      try {
        if (!thread.isInterrupted()) {
          ownsFlag = true;
          thread.interrupt();
        }
      } finally {
        delivered.complete(null);
      }
    }
  }

  // Thread.interrupt closes the channel that the task uses, which may wait for a disk that hangs.
  @Override
  public final void interruptAsync() {
    if (!claimed.get()) {
      interrupter.execute(this::interrupt);
    }
  }

  // Polls, because a task that computes may never notice its interrupt. The polls are counted and
  // not timed, so that a pause of the whole process does not use them up.
  @Override
  public final void awaitInterrupt() {
    for (int i = 0;
        i < MAX_DELIVERY_POLLS && !delivered.isDone() && !thread.isInterrupted() && !left;
        i++) {
      LockSupport.parkNanos(this, POLL_NANOS);
    }
    for (int i = 0; i < MAX_NOTICE_POLLS && thread.isInterrupted() && !left; i++) {
      LockSupport.parkNanos(this, POLL_NANOS);
    }
  }

  @Override
  public final boolean isCurrentThread() {
    return thread.equals(Thread.currentThread());
  }
}
