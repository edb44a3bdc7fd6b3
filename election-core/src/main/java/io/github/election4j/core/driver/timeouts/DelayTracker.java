/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.timeouts;

import static java.util.Objects.requireNonNull;

import io.github.election4j.core.driver.context.Delay;
import io.github.election4j.core.machine.MachineSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The recent delays of one process. All elections of the process report their delays here, and all
 * lengthen their timeouts according to the longest delay (design, section 7, Stretching).
 * Thread-safe.
 */
public final class DelayTracker {

  /**
   * The delay that the process always expects for each running election. When a process closes, all
   * elections become busy before their leases can be lengthened. Without this allowance and with a
   * lease of 150 ms, one such close ended 26 of 45 leaderships.
   */
  private static final long NANOS_PER_ELECTION = TimeUnit.MILLISECONDS.toNanos(2);

  /** So many elections cause no noticeable load, even if each sends its own heartbeats. */
  private static final int FEW_ELECTIONS = 10;

  /** How long a recurring delay keeps the timeouts lengthened. See {@link DelayMemory}. */
  public static final Duration DEFAULT_PERIOD = Duration.ofMinutes(5);

  private final AtomicReference<DelayMemory> memory;
  private final AtomicInteger running = new AtomicInteger();

  /**
   * The promise length that was last reported to a listener, keyed by the configured and the
   * maximum promise length. The key is a list rather than a record, because the first {@code
   * hashCode()} of a record initialises slow classes, just when the process is short of time or
   * memory.
   */
  private final Map<List<Long>, Long> reported = new ConcurrentHashMap<>();

  public DelayTracker(Duration period) {
    memory = new AtomicReference<>(DelayMemory.empty(period.toNanos()));
  }

  void onDelay(Delay delay, long nowNanos) {
    memory.updateAndGet(before -> before.with(delay, nowNanos));
  }

  public void onElectionStarted() {
    running.incrementAndGet();
  }

  void onElectionEnded() {
    running.decrementAndGet();
  }

  boolean hasFewElections() {
    return running.get() <= FEW_ELECTIONS;
  }

  /** Returns the delay that this process expects from the number of its running elections. */
  Delay expected() {
    return new Delay(Delay.Kind.ELECTIONS, running.get() * NANOS_PER_ELECTION);
  }

  Delay longest(long nowNanos) {
    return requireNonNull(memory.get()).longest(nowNanos).longer(expected());
  }

  /**
   * Records that {@code promiseNanos} is being reported, and returns true unless another election
   * with the same promise settings has already reported this length.
   */
  boolean isFirstToReport(MachineSettings settings, long promiseNanos) {
    List<Long> range = List.of(settings.promiseNanos(), settings.maxPromiseNanos());
    Long before = reported.put(range, promiseNanos);
    return before == null || before != promiseNanos;
  }
}
