/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.records;

import io.github.election4j.JobStatus;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Factory methods for the configurations and job records that tests use. */
public final class TestRecords {
  private TestRecords() {}

  public static Configuration voters(long version, String... ids) {
    return new Configuration(
        new ConfigurationId(0, version),
        Stream.of(ids).map(id -> new ConfigurationMember(id, id + ":7400", 0, true, 0)).toList());
  }

  static JobRecord record(String name) {
    return JobRecord.of(name, "every PT1S", Instant.EPOCH, Optional.of(Instant.ofEpochSecond(1)));
  }

  /**
   * Returns a record with all optional fields set. The same arguments always produce the same
   * record.
   */
  static JobRecord full(String name, long term, long sequence) {
    Instant time = Instant.ofEpochSecond(term, sequence);
    return record(name)
        .with(new JobRecord.Plan(time, Optional.of(time.plusSeconds(1)), Optional.of(time), 2))
        .started(new JobRecord.Start(time, time.plusMillis(1), "a", term, false))
        .ended(
            JobStatus.Outcome.SUCCEEDED,
            Optional.of(new JobRecord.Success(time, Duration.ofMillis(5))))
        .with(new JobRecord.Version(term, sequence));
  }
}
