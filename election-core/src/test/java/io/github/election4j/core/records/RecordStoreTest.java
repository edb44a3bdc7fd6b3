/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.JobStatus;
import io.github.election4j.Schedule;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("RecordStore")
class RecordStoreTest {
  private final RecordStore store = new RecordStore("own"::equals, RecordCodec.MAX_RECORDS_BYTES);

  private List<String> names() {
    return store.inOrder().stream().map(JobRecord::name).toList();
  }

  @Test
  @DisplayName("Merging job records gives the same result in any order and with any duplicates")
  void merges() {
    Random random = new Random(1);
    for (int round = 0; round < 200; round++) {
      List<JobRecord> records = new ArrayList<>();
      for (int count = 0; count < 12; count++) {
        records.add(
            TestRecords.full("job" + random.nextInt(3), random.nextInt(3), random.nextInt(4)));
      }
      RecordStore first = new RecordStore(name -> true, RecordCodec.MAX_RECORDS_BYTES);
      RecordStore second = new RecordStore(name -> true, RecordCodec.MAX_RECORDS_BYTES);

      records.forEach(first::merge);
      records.addAll(List.copyOf(records));
      Collections.shuffle(records, random);
      records.forEach(second::merge);

      assertEquals(Set.copyOf(first.inOrder()), Set.copyOf(second.inOrder()));
    }
  }

  @Test
  @DisplayName(
      "A changed job record is saved within a second, or within a minute if the job runs often and"
          + " does not use atLeastOnceWithin()")
  void saves() {
    List<Duration> intervals = new ArrayList<>();
    store.restore(
        new RecordFile() {
          @Override
          public List<JobRecord> open(Supplier<Stream<JobRecord>> current) {
            return List.of(TestRecords.record("saved"));
          }

          @Override
          public void onChanged(Duration interval) {
            intervals.add(interval);
          }
        });
    String delayed = Schedule.fixedDelay(Duration.ofHours(1)).toString();
    JobRecord nightly = TestRecords.full("nightly", 1, 1);
    store.merge(JobRecord.of("poller", delayed, Instant.EPOCH, Optional.empty()));
    store.merge(TestRecords.full("every second", 1, 1));
    Schedule repeated =
        Schedule.every(Duration.ofSeconds(1)).atLeastOnceWithin(Duration.ofHours(1));
    store.merge(TestRecords.full("repeated", 1, 1).with(repeated.toString(), nightly.plan()));
    store.merge(
        nightly.with(
            nightly.plan().covering(Instant.EPOCH, Optional.of(Instant.ofEpochSecond(86_400)))));

    assertEquals(List.of(60L, 60L, 1L, 1L), intervals.stream().map(Duration::toSeconds).toList());
    assertEquals("saved", names().getFirst());
    assertEquals(RecordMessage.Memory.NONE, store.memory());
  }

  @Test
  @DisplayName(
      "When job records are merged, the record with the higher term takes precedence regardless of"
          + " its sequence number")
  void laterTermPrevails() {
    store.merge(TestRecords.full("job", 2, 1));
    store.merge(TestRecords.full("job", 1, 99));

    assertEquals(List.of(TestRecords.full("job", 2, 1)), store.inOrder());
  }

  @Test
  @DisplayName(
      "RecordStore stays below its size limit by evicting the oldest records of jobs that are not"
          + " registered on this member")
  void isBounded() {
    store.write(TestRecords.record("own"), 1);
    for (int job = 0; job < 50_000; job++) {
      store.write(TestRecords.record("job" + job), 1);
    }

    assertTrue(names().size() > 10_000 && names().size() < RecordStore.MAX_BYTES / 600);
    assertEquals("own", names().getFirst());
    assertEquals("job49999", names().getLast());
  }

  @Test
  @DisplayName(
      "RecordStore evicts the records of closed jobs first, even if jobs with a future or"
          + " unfinished run have older records")
  void evictsClosedFirst() {
    store.write(TestRecords.record("daily"), 1);
    JobRecord.Start last = new JobRecord.Start(Instant.EPOCH, Instant.EPOCH, "a", 1, false);
    store.write(JobRecord.of("last", "once", Instant.EPOCH, Optional.empty()).started(last), 1);
    for (int job = 0; job < 50_000; job++) {
      store.write(JobRecord.of("job" + job, "closed", Instant.EPOCH, Optional.empty()), 1);
    }

    assertEquals(List.of("daily", "last"), names().subList(0, 2));
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "RecordStore holds the records of 10,000 jobs with maximum-length names, and splits them"
          + " into messages of bounded size")
  void holdsAllJobs() throws IOException {
    for (int job = 0; job < 10_000; job++) {
      String name = "€".repeat(JobRecord.MAX_NAME_LENGTH - 5) + job;
      JobRecord full = TestRecords.full(name, 1, 0);
      store.write(full.with("€".repeat(ScheduleText.MAX_LENGTH), full.plan()), 1);
    }
    List<JobRecord> received = new ArrayList<>();

    for (long after = 0; after < store.position(); ) {
      RecordMessage message =
          RecordCodec.decode(
              RecordCodec.encode("a", 5, store.changesAfter(after, RecordMessage.Kind.APPEND, 1)));
      received.addAll(message.records());
      after = message.through();
    }

    assertEquals(10_000, received.size());
    assertEquals(store.inOrder(), received);
  }

  @Test
  @DisplayName(
      "RecordStore removes the record of a job that is not registered on this member once the job"
          + " is a day overdue")
  void expires() {
    store.write(TestRecords.record("own"), 1);
    store.write(TestRecords.record("gone"), 1);
    Instant dayLater = Instant.ofEpochSecond(1).plus(Duration.ofDays(1));

    store.removeOutdated(1, dayLater);
    assertEquals(List.of("own", "gone"), names());
    assertEquals(List.of("own"), store.all(dayLater.plusSeconds(1)).map(JobRecord::name).toList());
    store.removeOutdated(1, dayLater.plusSeconds(1));
    assertEquals(List.of("own"), names());
  }

  @Test
  @DisplayName(
      "RecordStore drops a job record whose term is higher than the leader's term, because no"
          + " write could overwrite the record")
  void dropsHigherTerm() {
    store.write(TestRecords.record("own"), 9);

    store.removeOutdated(8, Instant.EPOCH);

    assertEquals(List.of(), names());
  }

  @Test
  @DisplayName("A record describes its runs, and keeps the last success after a failure")
  void describesRuns() {
    JobRecord.Start run = new JobRecord.Start(Instant.EPOCH, Instant.EPOCH, "b", 3, false);
    JobRecord record =
        TestRecords.full("job", 2, 0)
            .ended(JobStatus.Outcome.FAILED, Optional.empty())
            .started(run);

    assertEquals(Optional.of(run), record.latestRun());
    assertEquals(
        "job 'job' (every PT1S), running since 1970-01-01T00:00:00Z on b, last outcome FAILED, last"
            + " success 1970-01-01T00:00:02Z, next tick 1970-01-01T00:00:03Z",
        record.toString());
    JobRecord repeating = record.with("every PT1S, at least once within PT1S", record.plan());
    assertFalse(repeating.isLeftOpen());
    assertTrue(repeating.ended(JobStatus.Outcome.INTERRUPTED, Optional.empty()).isLeftOpen());
  }

  @Test
  @DisplayName(
      "A store knows whether a record after a position is from a later term, and ignores a"
          + " duplicate")
  void laterTerms() {
    List.of(2, 5, 3, 3).forEach(term -> store.merge(TestRecords.full("job" + term, term, 1)));

    assertEquals(3, store.position());
    assertTrue(store.hasLaterTerm(1, 4) && store.hasLaterTerm(2, 2) && store.hasLaterTerm(1, 1));
    assertFalse(store.hasLaterTerm(2, 3) || store.hasLaterTerm(0, 5) || store.hasLaterTerm(3, 0));
  }

  @Test
  @DisplayName("The file gets the record of each job, but not the record of a doubt")
  void savesNoDoubt() {
    List<Supplier<Stream<JobRecord>>> sources = new ArrayList<>();
    store.restore(
        new RecordFile() {
          @Override
          public List<JobRecord> open(Supplier<Stream<JobRecord>> current) {
            sources.add(current);
            return List.of();
          }
        });
    store.write(TestRecords.record("job"), 1);
    store.write(TestRecords.record(JobRecord.DOUBT), 1);

    assertEquals(List.of("job"), sources.getFirst().get().map(JobRecord::name).toList());
  }

  @Test
  @DisplayName("RecordStore evicts a tenth of its capacity when a new record exceeds the limit")
  void evictsTenth() {
    IntConsumer writeKilobyte =
        job ->
            store.write(
                JobRecord.of(
                    "job" + (10_000 + job), "x".repeat(392), Instant.EPOCH, Optional.empty()),
                1);
    IntStream.range(0, 10_000).forEach(writeKilobyte);
    writeKilobyte.accept(0);
    assertEquals(10_000, names().size());

    writeKilobyte.accept(10_000);
    assertEquals(9_000, names().size());
  }

  @Test
  @DisplayName(
      "A message is filled up to its limit, and its range ends before the first record that is left"
          + " out")
  void fullMessage() {
    RecordStore small =
        new RecordStore(name -> true, 2 * RecordCodec.sizeOf(TestRecords.record("a")));
    List.of("a", "b", "c").forEach(name -> small.write(TestRecords.record(name), 1));
    RecordMessage message = small.changesAfter(0, RecordMessage.Kind.APPEND, 1);

    assertEquals(small.inOrder().subList(0, 2), message.records());
    assertEquals(2, message.through());
  }
}
