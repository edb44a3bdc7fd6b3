/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.records;

/**
 * The result of a new leader's initial read of the job records. The result indicates whether the
 * records contain all ticks that earlier leaders have started.
 */
public sealed interface ReadResult {

  /** The records contain every tick that has started. */
  record Certain() implements ReadResult {}

  /** An earlier leader may have started a tick that the records do not contain. */
  record InDoubt() implements ReadResult {}

  /**
   * An earlier leader did not keep job records, and is assumed to have run all ticks up to the
   * monotonic time {@code nanos}.
   */
  record AssumedUntil(long nanos) implements ReadResult {}
}
