/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.records;

/** What a new leader knows of its predecessors' ticks, once it has read the records. */
public sealed interface ReadResult {

  /** The records show every tick that has started. */
  record Certain() implements ReadResult {}

  /** An earlier leader may have started a tick that the records do not show. */
  record InDoubt() implements ReadResult {}

  /** A leader without records is assumed to have run all ticks up to this monotonic time. */
  record AssumedUntil(long nanos) implements ReadResult {}
}
