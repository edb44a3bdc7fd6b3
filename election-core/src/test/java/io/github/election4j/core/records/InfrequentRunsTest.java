/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.JobStatus.Outcome;
import io.github.election4j.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The terms in which a RecordStore shows a run of an infrequent job")
class InfrequentRunsTest {

  private static final Instant TICK = Instant.EPOCH;
  private static final Duration HOUR = Duration.ofHours(1);
  private static final long LAST_TERM = 3;

  private final RecordStore store = new RecordStore(_ -> false, RecordCodec.MAX_RECORDS_BYTES);

  private static JobRecord planned(String name, Duration period) {
    String schedule = ScheduleText.of(Schedule.every(period));
    return JobRecord.of(name, schedule, TICK, Optional.of(TICK.plus(period)));
  }

  private static JobRecord running(String name, Duration period, long term) {
    JobRecord planned = planned(name, period);
    return planned.with(planned.plan().withOpen(Optional.of(TICK), 0)).started(start(TICK, term));
  }

  private static JobRecord.Start start(Instant scheduledTime, long term) {
    return new JobRecord.Start(scheduledTime, scheduledTime, "a", term, false);
  }

  private static JobRecord ended(JobRecord record) {
    return record.ended(Outcome.SUCCEEDED, Optional.empty());
  }

  private List<Long> terms() {
    return LongStream.rangeClosed(1, LAST_TERM).filter(store::hasInfrequentRunIn).boxed().toList();
  }

  @Test
  @DisplayName("A run counts from its start to its end, however often its record is rewritten")
  void startAndEnd() {
    store.write(planned("report", HOUR), 1);
    assertEquals(List.of(), terms());

    JobRecord running = running("report", HOUR, 1);
    store.write(running, 1);
    store.write(running, 1);
    assertEquals(List.of(1L), terms());

    store.write(ended(running), 1);
    assertEquals(List.of(), terms());
  }

  @Test
  @DisplayName("A term counts until the last of its runs has ended")
  void twoJobs() {
    store.write(running("first", HOUR, 1), 1);
    store.write(running("second", HOUR, 1), 1);

    store.write(ended(running("first", HOUR, 1)), 1);
    assertEquals(List.of(1L), terms());

    store.write(ended(running("second", HOUR, 1)), 1);
    assertEquals(List.of(), terms());
  }

  @Test
  @DisplayName("A run counts for the term of its start, until a later run replaces it")
  void twoTerms() {
    store.write(running("first", HOUR, 1), 1);
    store.write(running("first", HOUR, 1), 3);
    store.write(running("second", HOUR, 2), 2);
    assertEquals(List.of(1L, 2L), terms());

    store.write(running("first", HOUR, 3), 3);
    assertEquals(List.of(2L, 3L), terms());
  }

  @Test
  @DisplayName("An older version of a record changes nothing")
  void olderVersion() {
    JobRecord running = running("report", HOUR, 1);
    store.merge(ended(running).with(new JobRecord.Version(1, 2)));

    store.merge(running.with(new JobRecord.Version(1, 1)));

    assertEquals(List.of(), terms());
  }

  @Test
  @DisplayName("A run stops counting when its record is removed or has expired")
  void removal() {
    store.write(running("first", HOUR, 1), 1);
    store.write(running("second", HOUR, 3), 3);

    store.removeOutdated(2, TICK);
    assertEquals(List.of(1L), terms());

    store.removeOutdated(2, TICK.plus(Duration.ofDays(2)));
    assertEquals(List.of(), terms());
  }

  @Test
  @DisplayName("A run stops counting when its record is evicted")
  void eviction() {
    store.write(running("report", HOUR, 1), 1);

    for (int job = 0; store.find("report").isPresent(); job++) {
      store.write(TestRecords.record("job" + job), 1);
    }

    assertEquals(List.of(), terms());
  }

  @ParameterizedTest
  @CsvSource({"PT1S, false", "PT1M, false", "PT1M0.001S, true", "P1D, true"})
  @DisplayName("A job is infrequent only if its period or its fixed delay exceeds a minute")
  void threshold(Duration time, boolean isInfrequent) {
    String delayed = ScheduleText.of(Schedule.fixedDelay(time)) + ", after PT2H";

    store.write(running("periodic", time, 1), 1);
    store.write(
        JobRecord.of("delayed", delayed, TICK, Optional.empty()).started(start(TICK, 2)), 2);

    assertEquals(isInfrequent ? List.of(1L, 2L) : List.of(), terms());
  }

  @Test
  @DisplayName("A fixed delay that cannot be read counts as frequent")
  void malformedDelay() {
    JobRecord record = JobRecord.of("report", "with a delay of ...", TICK, Optional.empty());

    store.write(record.started(start(TICK, 1)), 1);

    assertFalse(store.hasInfrequentRunIn(1));
  }

  @Test
  @DisplayName("The last tick of a schedule counts, because no tick follows it")
  void lastTick() {
    JobRecord running = running("report", Duration.ofSeconds(1), 1);

    store.write(running.with(running.plan().covering(TICK, Optional.empty())), 1);

    assertTrue(store.hasInfrequentRunIn(1));
  }

  @Test
  @DisplayName("A run by hand of a job with ticks does not count, even while a tick is open")
  void byHand() {
    JobRecord.Start byHand = start(TICK.plusSeconds(5), 1);

    store.write(planned("first", HOUR).started(byHand), 1);
    store.write(running("second", HOUR, 1).started(byHand), 1);

    assertEquals(List.of(), terms());
  }
}
