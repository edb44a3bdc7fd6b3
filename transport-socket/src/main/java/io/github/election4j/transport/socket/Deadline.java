/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A moment by which something must be done. */
record Deadline(long atNanos) {

  /** Longer waits are cut to this, so that sums with {@code nanoTime} do not overflow. */
  private static final Duration MAX_WAIT = Duration.ofDays(3_650);

  static Deadline after(Duration wait) {
    Duration bounded = wait.compareTo(MAX_WAIT) < 0 ? wait : MAX_WAIT;
    return new Deadline(System.nanoTime() + bounded.toNanos());
  }

  /** The earlier of this and a moment that is some time from now. */
  Deadline atMost(Duration wait) {
    Deadline other = after(wait);
    return other.atNanos - atNanos < 0 ? other : this;
  }

  /** The end of an equal part of the time left, when so many parts are to come. */
  Deadline share(int parts) {
    return new Deadline(System.nanoTime() + remainingNanos() / parts);
  }

  /** Zero or negative if it has passed. */
  long remainingNanos() {
    return atNanos - System.nanoTime();
  }

  /** As sockets want it: at least 1, since 0 would mean for ever. */
  int remainingMillis() throws SocketTimeoutException {
    long nanos = remainingNanos();
    if (nanos <= 0) {
      throw new SocketTimeoutException("the time ran out");
    }
    return Math.clamp(nanos / 1_000_000 + 1, 1, Integer.MAX_VALUE);
  }

  /** Waits for work that may block, on a thread of its own, which is interrupted at the end. */
  <T> T await(Thread.Builder threads, Callable<T> work)
      throws ExecutionException, TimeoutException, InterruptedException {
    FutureTask<T> task = new FutureTask<>(work);
    Thread thread = threads.start(task);
    try {
      return task.get(remainingNanos(), TimeUnit.NANOSECONDS);
    } finally {
      thread.interrupt();
    }
  }
}
