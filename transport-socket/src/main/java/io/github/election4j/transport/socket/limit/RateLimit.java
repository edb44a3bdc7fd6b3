/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.limit;

import io.github.election4j.transport.socket.io.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** Grants a number of permits per minute, or slightly more if threads race. For log lines. */
public final class RateLimit {

  private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

  private final Clock clock;
  private final int permitsPerMinute;
  private final AtomicInteger requested = new AtomicInteger();
  private volatile long sinceNanos;

  public RateLimit(Clock clock, int permitsPerMinute) {
    this.clock = clock;
    this.permitsPerMinute = permitsPerMinute;
    this.sinceNanos = clock.nanoTime();
  }

  public boolean tryAcquire() {
    long now = clock.nanoTime();
    if (now - sinceNanos >= MINUTE_NANOS) {
      sinceNanos = now;
      requested.set(0);
    }
    return requested.getAndIncrement() < permitsPerMinute;
  }
}
