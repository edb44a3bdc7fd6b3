/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

/**
 * One moment for each peer that has made a promise to a leader, such as the end of the lease that
 * the promise supports, or the sending of its request.
 */
@FunctionalInterface
public interface Confirmations {

  /** The latest such moment of a peer, or {@code neverNanos} if it has confirmed nothing. */
  long momentNanos(String peer, long neverNanos);
}
