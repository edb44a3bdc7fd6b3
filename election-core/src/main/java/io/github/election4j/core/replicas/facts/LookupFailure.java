/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.facts;

/** Why a lookup has brought no answer. */
public sealed interface LookupFailure {

  /**
   * The list has thrown an exception.
   *
   * @param isRefusal whether it has refused this process's credentials, as after its pod's deletion
   */
  record Thrown(String message, boolean isRefusal) implements LookupFailure {}

  /** The lookup was abandoned after its timeout. If it {@code wasQueued}, it has never begun. */
  record TimedOut(long timeoutNanos, boolean wasQueued) implements LookupFailure {}

  /** The list has returned nothing, although this kind of list always names a process. */
  record Empty() implements LookupFailure {}
}
