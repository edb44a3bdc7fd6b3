/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import java.util.Iterator;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The timers of an event loop. Any thread may add and cancel one without waiting.
 *
 * <p>Most timers are timeouts of calls that are answered long before, and adding one must not wake
 * the loop. So the loop still plans to wake at the time of the timer that was cancelled last. The
 * timeout of the next call is later than that, and the loop will find it in time.
 */
final class TimerQueue {

  /** The wait when no timer is set: a century. */
  static final long FOREVER = TimeUnit.DAYS.toNanos(36_500);

  private final ConcurrentSkipListSet<Entry> entries = new ConcurrentSkipListSet<>();
  private final AtomicLong lastNumber = new AtomicLong();
  private volatile long wakeUpNanos;
  private volatile long cancelledNanos;

  /** One timer. The number orders those with the same time. */
  final class Entry implements EventLoop.Timer, Comparable<Entry> {

    private final long atNanos;
    private final long number = lastNumber.incrementAndGet();
    private final Runnable action;

    private Entry(long atNanos, Runnable action) {
      this.atNanos = atNanos;
      this.action = action;
    }

    @Override
    public void cancel() {
      if (entries.remove(this)) {
        cancelledNanos = atNanos;
      }
    }

    @Override
    public int compareTo(Entry other) {
      int order = Long.signum(atNanos - other.atNanos);
      return order != 0 ? order : Long.compare(number, other.number);
    }
  }

  Entry add(long atNanos, Runnable action) {
    Entry entry = new Entry(atNanos, action);
    entries.add(entry);
    return entry;
  }

  /** Whether the loop would sleep past a timer. Must be asked after the timer is added. */
  boolean needsWakeUp(Entry entry) {
    return wakeUpNanos - entry.atNanos > 0;
  }

  /** Returns the select timeout, and publishes the wake-up time for threads that add timers. */
  long nanosUntilWakeUp(long nowNanos) {
    long left = cancelledNanos - nowNanos;
    long wait = left > 0 && left < FOREVER ? left : FOREVER;
    // Written before the entries are read: a timer is either found here, or its thread sees this
    // time and wakes the loop.
    wakeUpNanos = nowNanos + wait;
    Iterator<Entry> first = entries.iterator();
    if (first.hasNext()) {
      wait = Math.min(wait, first.next().atNanos - nowNanos);
      wakeUpNanos = nowNanos + wait;
    }
    return wait;
  }

  /** Removes the timers that are due, and passes their actions to the runner. */
  void fireDue(long nowNanos, Consumer<Runnable> runner) {
    for (Entry entry : entries) {
      if (entry.atNanos - nowNanos > 0) {
        return;
      }
      if (entries.remove(entry)) {
        runner.accept(entry.action);
      }
    }
  }
}
