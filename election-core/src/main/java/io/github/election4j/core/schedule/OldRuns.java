/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import io.github.election4j.JobStatus.Outcome;
import io.github.election4j.core.records.JobRecord;
import io.github.election4j.core.records.JobRecord.Start;
import io.github.election4j.core.schedule.FormerLeaders.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes a due job wait while a former leader may still be running it (design, section 10 rule 11).
 * An instance lasts for one leadership. It writes no record, and no rule of safety relies on it,
 * because a paused process cannot be told from a failed machine. Not thread-safe.
 */
final class OldRuns {

  /** The longest silence of a former leader that a job waits for, whatever the job's period. */
  private static final Duration MAX_SILENCE = Duration.ofSeconds(15);

  /**
   * The pause between two questions is the age of this leadership divided by this number, within
   * {@link #MIN_PAUSE_NANOS} and {@link #MAX_PAUSE_NANOS}. The end of an old run is thus noticed
   * with a delay that is small compared with the wait.
   */
  private static final int PAUSE_DIVISOR = 32;

  private static final long MIN_PAUSE_NANOS = Duration.ofMillis(10).toNanos();
  private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * An open question counts as unanswered after each such time, even if the settings give it a
   * longer timeout. A late answer still counts.
   */
  private static final long SILENCE_CHECK_NANOS = Duration.ofSeconds(1).toNanos();

  private final FormerLeaders leaders;
  private final RunLog log;
  private final long gainedNanos;

  /** By the member's id, because an answer covers the runs of all terms in which it has led. */
  private final Map<String, FormerLeader> asked = new LinkedHashMap<>();

  OldRuns(FormerLeaders leaders, RunLog log, long gainedNanos) {
    this.leaders = leaders;
    this.log = log;
    this.gainedNanos = gainedNanos;
  }

  /**
   * Returns how long a due job must wait at most, or 0 if it may start. {@link #poll} may end the
   * wait sooner.
   */
  long nanosUntilAllowed(JobState job, Optional<JobRecord> record, Now now) {
    boolean hasWaited = forget(job);
    Optional<Start> oldRun =
        record
            .filter(OldRuns::mayBeRunning)
            .flatMap(JobRecord::start)
            .filter(run -> leaders.canAsk(run.term()));
    if (oldRun.isEmpty()) {
      return 0;
    }
    Start run = oldRun.get();
    FormerLeader leader =
        asked.computeIfAbsent(run.memberId(), id -> new FormerLeader(run.term(), id));
    if (!leader.running.mayInclude(job.name)) {
      return 0;
    }
    Optional<Duration> period = job.periodOf(run);
    // A machine that has failed is silent too, and must not delay a job by more than one period.
    long maxSilenceNanos =
        period.filter(time -> time.compareTo(MAX_SILENCE) < 0).orElse(MAX_SILENCE).toNanos();
    long nanos = now.nanosUntil(deadline(job, run, job.stuckAfterNanos(period, record), now));
    if (nanos > 0 && leader.silenceNanos <= maxSilenceNanos) {
      leader.waiting.put(job, maxSilenceNanos);
      return nanos;
    }
    if (hasWaited) {
      log.onOldRunIgnored(job.name, leader.id);
    }
    return 0;
  }

  /** A leader that finds a run without an end records the outcome {@code UNKNOWN}. */
  private static boolean mayBeRunning(JobRecord record) {
    return record.running().isPresent()
        || record.lastOutcome().equals(Optional.of(Outcome.UNKNOWN));
  }

  /**
   * Returns when the wait ends even if the former leader answers. The old run may hang, so the job
   * waits only until that run is stuck.
   */
  private Instant deadline(JobState job, Start run, long stuckAfterNanos, Now now) {
    Instant gained = now.wallAt(gainedNanos);
    // The former leader's clock may be ahead, but its run began before this leadership.
    Instant began = Collections.min(List.of(run.startTime(), gained));
    Instant stuck =
        Collections.max(
            List.of(began.plusNanos(stuckAfterNanos), gained.plusNanos(JobState.MIN_STUCK_NANOS)));
    Optional<Duration> window = job.schedule.repeatWindow();
    if (!job.hasTicks() || window.isEmpty()) {
      return stuck;
    }
    // The other half of the remaining window is left for the new run, and for its own repetition.
    Instant tick = job.ticks.next().orElseThrow();
    Instant waitingSince = Collections.max(List.of(tick, gained));
    Duration remaining = Duration.between(waitingSince, tick.plus(window.get()));
    return Collections.min(List.of(stuck, waitingSince.plus(remaining.dividedBy(2))));
  }

  /** Stops asking on behalf of {@code job}. Returns whether the job was waiting. */
  boolean forget(JobState job) {
    boolean wasWaiting = false;
    for (FormerLeader leader : asked.values()) {
      wasWaiting |= leader.waiting.remove(job) != null;
    }
    return wasWaiting;
  }

  /**
   * Processes the replies, passes each job that need not wait any longer to {@code onAllowed}, and
   * sends the questions that are due. Returns the nanoseconds until this method must be called
   * again.
   */
  long poll(long nowNanos, Consumer<JobState> onAllowed) {
    long waitNanos = JobState.NEVER;
    for (FormerLeader leader : asked.values()) {
      leader.update(nowNanos, onAllowed);
      waitNanos = Math.min(waitNanos, leader.askIfDue(nowNanos));
    }
    return waitNanos;
  }

  /** A member that has started a run whose end is not recorded. */
  private final class FormerLeader {
    private final long term;
    private final String id;

    /** The due jobs that wait for this member, each with the longest silence that it waits for. */
    private final Map<JobState, Long> waiting = new LinkedHashMap<>();

    /** According to the latest answer. */
    private RunningJobs running = RunningJobs.ANY;

    /** True from the sending of a question until its {@link #reply} has been processed. */
    private boolean isAsking;

    private Optional<Reply> reply = Optional.empty();
    private long nextQuestionNanos = gainedNanos;
    private long silenceCheckNanos;

    /** When this member last answered, or the start of this leadership. */
    private long answeredNanos = gainedNanos;

    /**
     * How long this member had been silent when a question was last unanswered. The time between
     * questions does not count until then, because a member that is not asked cannot answer.
     */
    private long silenceNanos;

    private boolean hasLoggedWait;

    FormerLeader(long term, String id) {
      this.term = term;
      this.id = id;
    }

    long askIfDue(long nowNanos) {
      if (waiting.isEmpty()) {
        return JobState.NEVER;
      }
      if (isAsking) {
        return silenceCheckNanos - nowNanos;
      }
      if (nextQuestionNanos - nowNanos > 0) {
        return nextQuestionNanos - nowNanos;
      }
      long ageNanos = nowNanos - gainedNanos;
      nextQuestionNanos =
          nowNanos + Math.clamp(ageNanos / PAUSE_DIVISOR, MIN_PAUSE_NANOS, MAX_PAUSE_NANOS);
      isAsking = true;
      silenceCheckNanos = nowNanos + SILENCE_CHECK_NANOS;
      leaders.ask(term, received -> reply = Optional.of(received));
      return SILENCE_CHECK_NANOS;
    }

    void update(long nowNanos, Consumer<JobState> onAllowed) {
      if (reply.isPresent()) {
        onReply(reply.get(), nowNanos);
        reply = Optional.empty();
        isAsking = false;
      } else if (isAsking && nowNanos - silenceCheckNanos >= 0) {
        onReply(new Reply.Silent(), nowNanos);
        silenceCheckNanos = nowNanos + SILENCE_CHECK_NANOS;
      } else {
        return;
      }
      new LinkedHashMap<>(waiting).forEach((job, maxNanos) -> review(job, maxNanos, onAllowed));
    }

    private void onReply(Reply received, long nowNanos) {
      switch (received) {
        case Reply.Answered answered -> onAnswer(answered.jobs(), nowNanos);
        case Reply.Refused _ -> onAnswer(RunningJobs.NONE, nowNanos);
        case Reply.Silent _ -> silenceNanos = nowNanos - answeredNanos;
      }
    }

    private void onAnswer(RunningJobs jobs, long nowNanos) {
      running = jobs;
      answeredNanos = nowNanos;
      silenceNanos = 0;
    }

    private void review(JobState job, long maxSilenceNanos, Consumer<JobState> onAllowed) {
      boolean mayRun = running.mayInclude(job.name);
      if (mayRun && silenceNanos <= maxSilenceNanos) {
        if (!hasLoggedWait) {
          hasLoggedWait = true;
          log.onOldRunAwaited(job.name, id);
        }
        return;
      }
      if (mayRun) {
        log.onOldRunIgnored(job.name, id);
      }
      waiting.remove(job);
      onAllowed.accept(job);
    }
  }
}
