/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.facts;

/** Why a lookup has brought no answer. */
public sealed interface LookupFailure {

  /** The list has thrown an exception with this message. */
  record Thrown(String message) implements LookupFailure {}

  /** The lookup was abandoned after its timeout. */
  record TimedOut(long timeoutNanos) implements LookupFailure {}

  /** The list has returned nothing, although this kind of list always names a process. */
  record Empty() implements LookupFailure {}
}
