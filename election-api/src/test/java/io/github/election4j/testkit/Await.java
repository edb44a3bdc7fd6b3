/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.testkit;

import static org.junit.jupiter.api.Assertions.fail;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls for a condition that other threads or processes make true without sending a signal. */
public final class Await {

  /**
   * The timeout of {@link #until}. It is so long that only a broken program reaches it, even on a
   * busy machine.
   */
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final long POLL_NANOS = 1_000_000;

  /**
   * The maximum polling interval. The interval grows during a long wait, to leave the processors to
   * the code under test.
   */
  private static final long MAX_POLL_NANOS = 5_000_000;

  private Await() {}

  /**
   * Returns when a condition holds, and fails the test after {@link #TIMEOUT}.
   *
   * @param what describes the condition in the failure message
   * @param condition is evaluated every few milliseconds
   */
  public static void until(String what, BooleanSupplier condition) {
    until(what, condition, () -> "nothing else");
  }

  /**
   * Returns when a condition holds, and fails the test after {@link #TIMEOUT}.
   *
   * @param what describes the condition in the failure message
   * @param condition is evaluated every few milliseconds
   * @param seen describes the state at the timeout in the failure message
   */
  public static void until(String what, BooleanSupplier condition, Supplier<?> seen) {
    long start = System.nanoTime();
    long pauseNanos = POLL_NANOS;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - start > TIMEOUT.toNanos()) {
        fail(
            "waited %d s in vain until %s; seen: %s"
                .formatted(TIMEOUT.toSeconds(), what, seen.get()));
      }
      LockSupport.parkNanos(pauseNanos);
      pauseNanos = Math.min(pauseNanos + POLL_NANOS, MAX_POLL_NANOS);
    }
  }

  /**
   * Checks that a condition holds for the given time, and fails the test as soon as it does not.
   *
   * @param time how long to check
   * @param what describes the condition in the failure message
   * @param condition is evaluated every few milliseconds
   * @param seen describes the current state in the failure message
   */
  public static void holdsFor(
      Duration time, String what, BooleanSupplier condition, Supplier<?> seen) {
    long start = System.nanoTime();
    while (System.nanoTime() - start < time.toNanos()) {
      if (!condition.getAsBoolean()) {
        fail("it stopped holding that %s; seen: %s".formatted(what, seen.get()));
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }
}
