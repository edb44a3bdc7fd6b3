/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.jobs;

import static io.github.election4j.simulation.jobs.JobTenure.NEVER;

import io.github.election4j.core.records.JobRecord;
import io.github.election4j.core.records.JobRecord.Version;
import io.github.election4j.core.records.RecordFile;
import io.github.election4j.core.records.RecordMessage;
import io.github.election4j.simulation.jobs.JobProcess.JobThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The records that the simulated network and disk have given to one process. This class never reads
 * the process's own store. Names that end in {@code At} are true times.
 */
final class RecordCopies {

  /**
   * The latest record of a job that has reached the process, with the changes that the process has
   * sent since, except for those that record its own claims and runs.
   */
  record Copy(JobRecord record, long receivedAt) {

    boolean names(JobThread run) {
      return RunKey.in(record).equals(Optional.of(RunKey.of(run)));
    }
  }

  private record RunKey(String job, long term, long scheduledNanos) {

    static RunKey of(JobThread run) {
      return new RunKey(run.job.name(), run.tenure.term, run.scheduledNanos);
    }

    static Optional<RunKey> in(JobRecord record) {
      return record
          .start()
          .map(run -> new RunKey(record.name(), run.term(), JobPlan.nanosOf(run.scheduledTime())));
    }
  }

  private static final Comparator<Version> BY_AGE =
      Comparator.comparingLong(Version::term).thenComparingLong(Version::sequence);

  private final JobProcess process;

  /** By the name of the job, from the first copy to the present one. */
  private final Map<String, List<Copy>> copies = new HashMap<>();

  private final Map<String, Version> versions = new HashMap<>();
  private final Set<RunKey> reported = new HashSet<>();

  /** By term. A leader has ended its read when it first sends its records. */
  private final Map<Long, Long> readEndedAt = new HashMap<>();

  RecordCopies(JobProcess process) {
    this.process = process;
  }

  /** Returns a file that also gives the loaded records to this instance. */
  RecordFile watch(RecordFile file) {
    return new RecordFile() {
      @Override
      public List<JobRecord> open(Supplier<Stream<JobRecord>> current) {
        List<JobRecord> loaded = file.open(current);
        onReceived(loaded);
        return loaded;
      }

      @Override
      public void onChanged(Duration interval) {
        file.onChanged(interval);
      }
    };
  }

  /** An answer that arrives after the read or the leadership has ended does not count. */
  void onReadAnswered(RecordMessage answer) {
    if (readEndedAt(answer.term()) == NEVER && process.isElectedIn(answer.term())) {
      onReceived(answer.records());
    }
  }

  void onReceived(List<JobRecord> records) {
    for (JobRecord record : records) {
      RunKey.in(record).ifPresent(reported::add);
      if (advanceVersion(record)) {
        copiesOf(record.name()).add(new Copy(record, process.now()));
      }
    }
  }

  void onAppendSent(RecordMessage append) {
    readEndedAt.putIfAbsent(append.term(), process.now());
    for (JobRecord record : append.records()) {
      List<Copy> own = copiesOf(record.name());
      if (advanceVersion(record)
          && !own.isEmpty()
          && RunKey.in(own.getLast().record()).equals(RunKey.in(record))) {
        own.add(new Copy(record, own.removeLast().receivedAt()));
      }
    }
  }

  private List<Copy> copiesOf(String job) {
    return copies.computeIfAbsent(job, absent -> new ArrayList<>());
  }

  /** Returns whether {@code record} is the latest of its job so far. */
  private boolean advanceVersion(JobRecord record) {
    Version known = versions.get(record.name());
    boolean isLater = known == null || BY_AGE.compare(record.version(), known) > 0;
    if (isLater) {
      versions.put(record.name(), record.version());
    }
    return isLater;
  }

  /** The job must have a copy. */
  Copy latest(String job) {
    return copiesOf(job).getLast();
  }

  /** The present copy of a job's record, and the copies that were replaced since a time. */
  List<Copy> heldSince(String job, long at) {
    List<Copy> all = copiesOf(job);
    int first = Math.max(0, all.size() - 1);
    while (first > 0 && all.get(first).receivedAt() >= at) {
      first--;
    }
    return all.subList(first, all.size());
  }

  /** Whether any record that names this run has reached the process. */
  boolean hasHeardOf(JobThread run) {
    return reported.contains(RunKey.of(run));
  }

  long readEndedAt(long term) {
    return readEndedAt.getOrDefault(term, NEVER);
  }
}
