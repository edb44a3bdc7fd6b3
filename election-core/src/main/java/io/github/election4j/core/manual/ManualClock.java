/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.manual;

import io.github.election4j.core.schedule.Now;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A monotonic clock and a wall clock that move only when a test advances them, with the timers that
 * wait for them. Thread-safe.
 */
final class ManualClock {
  private record Timer(long atNanos, Runnable task) {}

  private final Instant start;
  private final AtomicLong nanos = new AtomicLong();
  private final Queue<Timer> timers = new ConcurrentLinkedQueue<>();

  ManualClock(Instant start) {
    this.start = start;
  }

  Now now() {
    long elapsed = nanos.get();
    return new Now(elapsed, start.plusNanos(elapsed));
  }

  void wakeAt(long atNanos, Runnable task) {
    timers.add(new Timer(atNanos, task));
    runDueTimers();
  }

  void advance(Duration time) {
    nanos.accumulateAndGet(time.toNanos(), Math::addExact);
    runDueTimers();
  }

  private void runDueTimers() {
    for (Timer timer : List.copyOf(timers)) {
      if (timer.atNanos() - nanos.get() <= 0 && timers.remove(timer)) {
        timer.task().run();
      }
    }
  }
}
