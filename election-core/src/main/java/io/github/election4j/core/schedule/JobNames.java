/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import io.github.election4j.JobStatus;
import io.github.election4j.Schedule;
import io.github.election4j.core.records.JobRecord;
import io.github.election4j.core.records.RecordCodec;
import io.github.election4j.core.records.RecordStore;
import io.github.election4j.core.records.ScheduleText;
import io.github.election4j.wire.PlainText;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Holds one member's scheduled jobs by name, and validates each new job. Thread-safe. */
public final class JobNames {

  private static final int MAX_JOBS = 10_000;

  private final Map<String, JobState> names = new ConcurrentHashMap<>();

  private final int maxRecordBytes;
  private final Instant earliestTick;
  private final Consumer<JobEvent> log;

  /** {@code maxRecordBytes} is the size of the largest record that the transport can carry. */
  public JobNames(int maxRecordBytes, Instant earliestTick, Consumer<JobEvent> log) {
    this.earliestTick = earliestTick;
    this.log = log;
    this.maxRecordBytes = maxRecordBytes;
  }

  /**
   * Validates a new job and reserves its name. This method evaluates the job's schedule, which may
   * run application code.
   */
  public JobState add(String name, Schedule schedule, Now added, JobState.Starter starter) {
    Instant now = added.wall();
    if (name.isBlank()
        || name.equals(JobRecord.DOUBT)
        || name.length() > JobRecord.MAX_NAME_LENGTH) {
      String start = name.substring(0, Math.min(name.length(), JobRecord.MAX_NAME_LENGTH));
      throw refusal(start, "expected a name of 1 to 256 characters that is not blank");
    }
    int recordBytes = RecordCodec.maxSizeOf(name, ScheduleText.of(schedule));
    if (recordBytes > maxRecordBytes) {
      throw refusal(
          name,
          "its record needs %d bytes; expected at most %d with this transport. Shorten the name"
              .formatted(recordBytes, maxRecordBytes));
    }
    boolean runs;
    boolean hasEnded;
    try {
      Optional<Instant> first = schedule.next(now);
      // A function that returns a tick as its own successor fails only when it is given a tick.
      first.ifPresent(schedule::next);
      // A job without a future tick can still run if atLeastOnceWithin repeats its last tick.
      runs =
          first.isPresent()
              || schedule.delay().isPresent()
              || schedule.repeatWindow().map(now::minus).flatMap(schedule::next).isPresent();
      hasEnded = !runs && schedule.next(Instant.EPOCH).isPresent();
    } catch (RuntimeException invalid) {
      String cause = invalid instanceof IllegalArgumentException ? invalid.getMessage() : null;
      throw new IllegalArgumentException(
          message(name, cause != null ? cause : "its function threw " + invalid), invalid);
    }
    if (!runs && !hasEnded) {
      throw refusal(
          name, "its schedule has no tick in the past or the future; expected at least one");
    }
    if (names.size() >= MAX_JOBS) {
      throw refusal(name, "the election already has " + MAX_JOBS + " jobs, which is the limit");
    }
    JobState job = new JobState(name, schedule, added.nanos(), earliestTick, starter);
    if (names.putIfAbsent(name, job) != null) {
      throw refusal(name, "another job has that name; give each job a name of its own");
    }
    if (hasEnded) {
      String detail = "has no further tick, because its schedule has none after " + now + ".";
      log.accept(new JobEvent(JobEvent.Kind.SCHEDULE_ENDED, name, now, detail));
    }
    return job;
  }

  private static IllegalArgumentException refusal(String name, String reason) {
    return new IllegalArgumentException(message(name, reason));
  }

  private static String message(String name, String reason) {
    return PlainText.line("job '" + name + "' cannot be scheduled: " + reason);
  }

  public void remove(String name) {
    names.remove(name);
  }

  public boolean isEmpty() {
    return names.isEmpty();
  }

  public Optional<JobState> find(String name) {
    return Optional.ofNullable(names.get(name));
  }

  public boolean contains(String name) {
    return names.containsKey(name);
  }

  /**
   * Implements {@code Election.jobs}. Returns the jobs that this member has scheduled, and any
   * other jobs for which this member holds a record. If the leader has not scheduled one of this
   * member's jobs, the result contains the next tick according to this member's schedule, so the
   * job eventually appears as overdue, unless {@code arePastTicksDone}, as by the imaginary leader
   * of a {@code ManualElection}.
   */
  public List<JobStatus> list(RecordStore store, Now now, boolean arePastTicksDone) {
    Map<String, JobStatus> jobs = new TreeMap<>();
    store
        .all(now.wall())
        .filter(record -> !record.isClosed())
        .forEach(record -> jobs.put(record.name(), record));
    for (JobState job : names.values()) {
      Instant since = arePastTicksDone ? now.wall() : job.added(now);
      Optional<JobRecord> known = store.find(job.name);
      JobRecord record =
          known.orElseGet(() -> JobRecord.of(job.name, job.description, since, Optional.empty()));
      Optional<Instant> next =
          job.afterInitialDelay(job.unplannedTick(known, since).or(record::nextTick), now);
      // A record may have a shortened expression, but users expect the whole expression.
      boolean isOwn = record.schedule().equals(job.description);
      String text = isOwn ? job.schedule.toString() : record.schedule();
      jobs.put(job.name, record.with(text, record.plan().covering(record.plan().covered(), next)));
    }
    return List.copyOf(jobs.values());
  }

  public int size() {
    return names.size();
  }
}
