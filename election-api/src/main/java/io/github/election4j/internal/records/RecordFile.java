/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.records;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Where a persistent member saves its records (design, section 10 rule 9). No rule of safety relies
 * on the file, and no method waits for the disk. For any thread.
 */
public interface RecordFile {

  /** For a member without a state directory. */
  RecordFile NONE = new RecordFile() {};

  /** Returns the saved records. Later writes take the records from {@code current}. */
  default List<JobRecord> open(Supplier<Stream<JobRecord>> current) {
    return List.of();
  }

  /** A record has changed. The next write follows the previous write after this interval. */
  default void onChanged(Duration interval) {}
}
