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

/** Polls for a condition that another thread or process makes true without notifying the test. */
public final class Await {

  /**
   * The timeout of {@link #until}. The value is so generous that it expires only if the code under
   * test is broken, even on a busy machine.
   */
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final long POLL_NANOS = 1_000_000;

  /**
   * The maximum polling interval. The interval grows during a long wait, to leave processor time
   * for the code under test.
   */
  private static final long MAX_POLL_NANOS = 5_000_000;

  private Await() {}

  /**
   * Waits until a condition holds, or fails the test after {@link #TIMEOUT}.
   *
   * @param what describes the condition in the failure message
   * @param condition is evaluated every few milliseconds
   */
  public static void until(String what, BooleanSupplier condition) {
    until(what, condition, () -> "nothing else");
  }

  /**
   * Waits until a condition holds, or fails the test after {@link #TIMEOUT}.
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
   * Checks that a condition holds for the given time, and fails the test as soon as the condition
   * is false.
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
