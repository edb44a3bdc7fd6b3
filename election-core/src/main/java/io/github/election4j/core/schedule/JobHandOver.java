/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import io.github.election4j.core.records.JobRecord;
import io.github.election4j.core.records.RecordLeader;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;

/**
 * Conducts the hand-over of the scheduled jobs: decides which jobs may still start, flushes the
 * records, and then allows the release (design, section 10 rule 7).
 *
 * <p>A job starts only while a run that began before the hand-over is still in progress, and only
 * if the earlier run has already lasted twice as long as the new run is expected to take. For
 * example, a short polling job keeps running while the hand-over waits for a long report. Runs that
 * start during the hand-over do not enable other jobs to start, so the jobs cannot prolong the
 * hand-over indefinitely.
 */
final class JobHandOver {

  /**
   * How long a hand-over waits for the remaining voters after a majority has confirmed the final
   * job records. The wait is short, because an unresponsive voter delays every hand-over by this
   * time.
   */
  private static final long LAST_VOTERS_NANOS = Duration.ofMillis(30).toNanos();

  /** What a hand-over needs from the timetable of its leadership. */
  interface Owner {
    /** The jobs whose claims wait for a majority. */
    List<JobState> claimed();

    void withdraw(JobState job);

    void release(Now now);
  }

  private final Owner timetable;

  /** A live view of the runs in the timetable. */
  private final Collection<StartedRun> running;

  private final long beganNanos;

  /**
   * The monotonic time at which the remaining runs are interrupted. No run starts after this time.
   */
  private final long interruptNanos;

  /** The runs that started before the hand-over and have not ended, oldest first. */
  private final SequencedSet<StartedRun> awaited;

  private boolean otherWorkEnded;

  /** When a majority confirmed the final job records, or empty if that has not happened yet. */
  private OptionalLong flushedNanos = OptionalLong.empty();

  JobHandOver(Owner timetable, Collection<StartedRun> running, long nowNanos, long interruptNanos) {
    this.timetable = timetable;
    this.running = running;
    awaited = new LinkedHashSet<>(running);
    beganNanos = nowNanos;
    this.interruptNanos = interruptNanos;
  }

  /**
   * Records that the hand-over is now waiting only for scheduled runs of this term. The member's
   * tasks, its other calls of {@code runJobIfLeader}, and all runs from earlier terms have ended.
   */
  void onOtherWorkEnded() {
    otherWorkEnded = true;
  }

  void onRunEnded(StartedRun run) {
    awaited.remove(run);
  }

  /**
   * Returns the time until a job that is due may start. The result is zero or less if the job may
   * start now, and {@link JobState#NEVER} if it may not start in this hand-over.
   */
  long nanosUntilAllowed(JobState job, Optional<JobRecord> record, Now now) {
    // If a run has stopped early because of the hand-over, another run would also stop early, and
    // would overwrite the record that the next leader needs to repeat the first run.
    if (record.filter(JobRecord::isLeftOpen).isPresent()) {
      return JobState.NEVER;
    }
    Optional<Duration> knownDuration = job.knownDuration(record);
    long neededNanos = 2 * knownDuration.map(Duration::toNanos).orElse(0L);
    if (neededNanos < 0 || neededNanos >= interruptNanos - now.nanos()) {
      return JobState.NEVER;
    }
    if (knownDuration.isEmpty() || (awaited.isEmpty() && otherWorkEnded)) {
      return JobState.NEVER;
    }
    long oldestNanos = awaited.isEmpty() ? beganNanos : awaited.getFirst().started().nanos();
    return neededNanos - (now.nanos() - oldestNanos);
  }

  /**
   * Takes the next step, and returns the nanoseconds until this method must be called again. {@code
   * leader} is empty while the records are being read.
   */
  long poll(Optional<RecordLeader> leader, boolean stalled, Now now) {
    long untilInterrupts = interruptNanos - now.nanos();
    if (untilInterrupts <= 0) {
      // A run that outlasts the grace period prevents the release. Without this flush, the next
      // leader of a small cluster could not tell, after this member has left, which ticks started.
      leader.ifPresent(this::flush);
    }
    boolean isDrained = otherWorkEnded && running.isEmpty();
    if (isDrained && stalled) {
      timetable.release(now);
    } else if (isDrained && leader.isPresent()) {
      return releaseIfComplete(leader.get(), now);
    }
    return untilInterrupts > 0 && leader.isPresent() ? untilInterrupts : JobState.NEVER;
  }

  /**
   * Retracts the pending claims and flushes the job records. Safety: the flush marks the records as
   * final, so no further tick may be claimed in this term.
   */
  private boolean flush(RecordLeader leader) {
    timetable.claimed().forEach(timetable::withdraw);
    return leader.flush();
  }

  private long releaseIfComplete(RecordLeader leader, Now now) {
    // Without the flush, the successor would treat the last runs as unfinished.
    if (flush(leader)) {
      long leftNanos = leader.awaitsFlush() ? nanosLeftForLastVoters(now) : 0;
      if (leftNanos > 0) {
        return leftNanos;
      }
      timetable.release(now);
    }
    return JobState.NEVER;
  }

  /**
   * Returns how much longer to wait for the other voters after a majority has confirmed the final
   * job records. During a deployment, the members of that majority may also be shutting down, and
   * the next leader may be a voter that has not received the records yet.
   */
  private long nanosLeftForLastVoters(Now now) {
    flushedNanos = OptionalLong.of(flushedNanos.orElse(now.nanos()));
    return LAST_VOTERS_NANOS - (now.nanos() - flushedNanos.getAsLong());
  }
}
