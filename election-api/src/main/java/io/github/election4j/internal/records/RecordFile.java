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
 * The file in which a persistent member saves its job records (design, section 10 rule 9). No
 * safety rule relies on the file, and no method waits for the disk. Thread-safe.
 */
public interface RecordFile {

  /** An implementation that saves nothing, for a member without a state directory. */
  RecordFile NONE = new RecordFile() {};

  /**
   * Returns the saved records. Each later write of the file saves the records that {@code current}
   * supplies.
   */
  default List<JobRecord> open(Supplier<Stream<JobRecord>> current) {
    return List.of();
  }

  /**
   * Reports that a record has changed. The next write of the file is due {@code interval} after the
   * previous write, unless it is already due earlier.
   */
  default void onChanged(Duration interval) {}
}
