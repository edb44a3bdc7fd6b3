/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.facts;

import java.util.Optional;

/** Remembers since when a value has been the same. */
public final class Since<T> {

  private Optional<T> value = Optional.empty();
  private long nanos;

  /** Returns whether the value has changed. */
  public boolean update(T next, long nowNanos) {
    boolean changed = !value.equals(Optional.of(next));
    if (changed) {
      value = Optional.of(next);
      nanos = nowNanos;
    }
    return changed;
  }

  public long nanos() {
    return nanos;
  }
}
