/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

/**
 * Supplies one timestamp for each peer that has made a promise to the leader. The meaning depends
 * on the use: for example, the end of the lease that the promise supports, or the time at which the
 * leader sent the request for the promise.
 */
@FunctionalInterface
public interface Confirmations {

  /**
   * Returns the latest timestamp for {@code peer}, or {@code neverNanos} if the peer has confirmed
   * nothing.
   */
  long momentNanos(String peer, long neverNanos);
}
