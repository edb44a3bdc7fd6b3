/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import io.github.election4j.OnFailure;

/** Computes the exponentially increasing delays of an {@link OnFailure} policy. Not thread-safe. */
public final class Backoff {

  private final OnFailure policy;
  private long nextNanos;

  public Backoff(OnFailure policy) {
    this.policy = policy;
    nextNanos = policy.first().toNanos();
  }

  OnFailure policy() {
    return policy;
  }

  /** Resets the delay if the run has lasted at least as long as the policy's maximum delay. */
  void onRunEnded(long ranNanos) {
    if (ranNanos >= policy.max().toNanos()) {
      reset();
    }
  }

  public void reset() {
    nextNanos = policy.first().toNanos();
  }

  /** Returns the next delay in nanoseconds. */
  public long next() {
    long delayNanos = nextNanos;
    nextNanos = Math.min(2 * delayNanos, policy.max().toNanos());
    return delayNanos;
  }
}
