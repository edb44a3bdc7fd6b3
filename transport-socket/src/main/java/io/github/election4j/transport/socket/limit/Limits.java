/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.limit;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;

/** The value of each {@link Limit}: the default, unless the map has another. */
public record Limits(Map<Limit, Long> overrides) {

  private static final long MIN_BYTES = 2 << 20;

  /** The defaults for a heap. From 32 MB on, they let others occupy less than half of it. */
  public static Limits forHeap(long heapBytes) {
    long bytes = Math.clamp(heapBytes / 4, MIN_BYTES, Limit.BYTES.defaultValue());
    return new Limits(Map.of()).with(Limit.BYTES, bytes);
  }

  public Limits with(Limit limit, long value) {
    Map<Limit, Long> changed = new EnumMap<>(Limit.class);
    changed.putAll(overrides);
    changed.put(limit, value);
    return new Limits(changed);
  }

  public long of(Limit limit) {
    return overrides.getOrDefault(limit, limit.defaultValue());
  }

  public Duration time(Limit limit) {
    return Duration.ofMillis(of(limit));
  }
}
