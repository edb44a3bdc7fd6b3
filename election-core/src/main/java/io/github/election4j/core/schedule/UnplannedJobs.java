/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import io.github.election4j.core.records.RecordStore;
import io.github.election4j.core.records.Replication;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Logs a warning on a follower, once for each job that is overdue because the leader has not
 * scheduled the job.
 */
final class UnplannedJobs {

  /**
   * The time between two scans. A job is reported only if it is overdue in two consecutive scans,
   * and the leader has confirmed between the two scans that this member has all its records.
   */
  private static final long SCAN_NANOS = Duration.ofSeconds(2).toNanos();

  private final RecordStore store;
  private final Replication replication;
  private final RunLog log;

  /**
   * For each job whose next tick the leader has not planned, the number of consecutive scans in
   * which the job was overdue.
   */
  private Map<JobState, Integer> overdue = Map.of();

  private OptionalLong scannedNanos = OptionalLong.empty();

  UnplannedJobs(RecordStore store, Replication replication, RunLog log) {
    this.replication = replication;
    this.store = store;
    this.log = log;
  }

  /**
   * Scans the jobs if a scan is due, and returns the time until the next scan. Returns {@link
   * JobState#NEVER} if the leader has planned the next tick of every job.
   */
  long poll(Collection<JobState> jobs, Now now) {
    if (scannedNanos.isPresent() && now.nanos() - scannedNanos.getAsLong() < SCAN_NANOS) {
      return SCAN_NANOS - (now.nanos() - scannedNanos.getAsLong());
    }
    scannedNanos = OptionalLong.of(now.nanos());
    Map<JobState, Integer> before = overdue;
    overdue = new HashMap<>();
    for (JobState job : jobs) {
      job.unplannedTick(store.find(job.name), job.added(now))
          .ifPresent(tick -> {
            int earlier = before.getOrDefault(job, 0);
            // The record may be missing only because the leader is silent or not active yet.
            int step = earlier == 1 && !replication.isConfirmed() ? 0 : 1;
            int scans = tick.isAfter(now.wall()) ? 0 : earlier + step;
            overdue.put(job, scans);
            if (scans == 2) {
              String detail =
                  "is overdue since "
                      + tick
                      + ", because the leader does not have the job. Schedule it on every"
                      + " member that can lead.";
              log.report(new JobEvent(JobEvent.Kind.UNKNOWN_TO_LEADER, job.name, tick, detail));
            }
          });
    }
    if (overdue.containsValue(1)) {
      replication.askLeader();
    }
    return overdue.isEmpty() ? JobState.NEVER : SCAN_NANOS;
  }
}
