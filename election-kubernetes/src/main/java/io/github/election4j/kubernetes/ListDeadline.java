/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import java.time.Duration;
import java.util.function.LongSupplier;

/** The time that all pages of one list may take together. It starts with its construction. */
final class ListDeadline {

  private final Duration timeout;
  private final LongSupplier nanoClock;
  private final long startNanos;

  ListDeadline(Duration timeout, LongSupplier nanoClock) {
    this.timeout = timeout;
    this.nanoClock = nanoClock;
    this.startNanos = nanoClock.getAsLong();
  }

  Duration timeout() {
    return timeout;
  }

  Duration elapsed() {
    return Duration.ofNanos(nanoClock.getAsLong() - startNanos);
  }

  Duration remaining() {
    return timeout.minus(elapsed());
  }
}
