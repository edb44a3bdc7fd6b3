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

/** Polls for a condition that other threads or processes bring about and nobody signals. */
public final class Await {

  /** Only a broken program reaches this timeout, also on a busy machine. */
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final long POLL_NANOS = 1_000_000;

  /** A long wait polls less often, and leaves the processors to what it waits for. */
  private static final long MAX_POLL_NANOS = 5_000_000;

  private Await() {}

  /**
   * Returns when a condition holds, and fails the test after {@link #TIMEOUT}.
   *
   * @param what the condition in words, for the failure
   * @param condition is evaluated every few milliseconds
   */
  public static void until(String what, BooleanSupplier condition) {
    until(what, condition, () -> "nothing else");
  }

  /**
   * Returns when a condition holds, and fails the test after {@link #TIMEOUT}.
   *
   * @param what the condition in words, for the failure
   * @param condition is evaluated every few milliseconds
   * @param seen describes the state at the timeout, for the failure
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
   * Fails the test as soon as a condition does not hold during a time.
   *
   * @param time how long to check
   * @param what the condition in words, for the failure
   * @param condition is evaluated every few milliseconds
   * @param seen describes the state at a failure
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
