/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

/** What a leader knows of the promises that its peers have made. */
@FunctionalInterface
public interface Confirmations {

  /**
   * When the leader sent the latest request that a peer has confirmed with a promise, or {@code
   * neverNanos} if there is none.
   */
  long confirmedSentNanos(String peer, long neverNanos);
}
