/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.records;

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
   * Returns the saved records. From now on, whenever the file is written, the records to save are
   * obtained from {@code current}.
   */
  default List<JobRecord> open(Supplier<Stream<JobRecord>> current) {
    return List.of();
  }

  /**
   * Reports that a record has changed. The file is next written {@code interval} after the previous
   * write, unless an earlier write is already scheduled.
   */
  default void onChanged(Duration interval) {}
}
