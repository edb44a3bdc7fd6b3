/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.platform;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Starts the jobs of many elections in order, a few at a time, so that a burst does not take a
 * thread for each. A job counts against the limit only for a short time. So jobs that block cannot
 * stop the others, and the threads grow by at most the limit in each such time.
 *
 * <p>One dispatcher thread starts all jobs, so that no step waits for the start of a thread. It
 * exists while the limiter has users.
 */
public final class ThreadLimiter {

  /** The delay before a job is tried again for which no thread could be started. */
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private record Job(Executor threads, Runnable body) {}

  /** A job that counts against the limit. */
  private static final class Started {
    private long sinceNanos;
    private volatile boolean ended;
  }

  private final Platform platform;
  private final String name;
  private final int limit;
  private final long countedNanos;

  /** Takes no lock, because steps add to it. An empty element ends one dispatcher. */
  private final BlockingQueue<Optional<Job>> queue = new LinkedTransferQueue<>();

  /** Guards {@link #users}. */
  private final ReentrantLock lock = new ReentrantLock();

  private int users;

  /** {@code name} is that of the dispatcher. A job counts for at most the time {@code counted}. */
  public ThreadLimiter(Platform platform, String name, int limit, Duration counted) {
    this.platform = platform;
    this.name = name;
    this.limit = limit;
    countedNanos = counted.toNanos();
  }

  /** Adds a user. Throws if it is the first one, and no thread can be started. */
  void acquire() {
    lock.lock();
    try {
      if (users == 0) {
        platform.newPlatformThread(name, this::dispatch).start();
      }
      users++;
    } finally {
      lock.unlock();
    }
  }

  void release() {
    lock.lock();
    try {
      if (--users == 0) {
        queue.add(Optional.empty());
      }
    } finally {
      lock.unlock();
    }
  }

  /** Gives a job to {@code threads} when there is room. For users only; never blocks. */
  void submit(Executor threads, Runnable body) {
    queue.add(Optional.of(new Job(threads, body)));
  }

  private void dispatch() {
    Deque<Started> counted = new ArrayDeque<>(limit);
    Optional<Job> next = Optional.empty();
    while (true) {
      try {
        if (next.isEmpty()) {
          next = queue.take();
        }
        if (next.isEmpty()) {
          return;
        }
        awaitRoom(counted);
        counted.add(start(next.get()));
        next = Optional.empty();
      } catch (InterruptedException | RuntimeException | Error noThreadOrMemory) {
        // The job is still in next. If this thread ended, no job of any election would run again.
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
  }

  private void awaitRoom(Deque<Started> counted) {
    while (true) {
      long now = platform.nanoTime();
      counted.removeIf(job -> job.ended || now - job.sinceNanos >= countedNanos);
      if (counted.size() < limit) {
        return;
      }
      LockSupport.parkNanos(counted.getFirst().sinceNanos + countedNanos - now);
    }
  }

  private Started start(Job job) {
    Thread dispatcher = Thread.currentThread();
    Started started = new Started();
    job.threads()
        .execute(() -> {
          try {
            job.body().run();
          } finally {
            started.ended = true;
            LockSupport.unpark(dispatcher);
          }
        });
    started.sinceNanos = platform.nanoTime();
    return started;
  }
}
