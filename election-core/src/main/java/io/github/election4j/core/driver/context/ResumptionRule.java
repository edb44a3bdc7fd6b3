/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import io.github.election4j.core.machine.NodeView;

/** Says for how long an expired lease can be resumed. Called on any thread, and never blocks. */
@FunctionalInterface
public interface ResumptionRule {

  /** Makes each expiry final. */
  ResumptionRule NEVER = (expired, nowNanos) -> 0;

  /** Returns for how much longer the lease of {@code expired} can be resumed, or 0. */
  long undecidedNanos(NodeView expired, long nowNanos);
}
