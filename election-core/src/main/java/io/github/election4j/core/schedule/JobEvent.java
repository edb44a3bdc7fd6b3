/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import java.time.Instant;

/**
 * A job event that is reported to the operator. The result of {@link #text} is written to the log,
 * and the simulation tests inspect the record components.
 *
 * @param tick the tick that the event is about, or the first tick if the event concerns several
 * @param detail the part of the log message that follows the job's quoted name
 */
public record JobEvent(Kind kind, String job, Instant tick, String detail) {

  private enum Level {
    INFO,
    WARNING
  }

  /** The type of an event, which also determines the log level. */
  public enum Kind {
    /** A run that an earlier leader started was interrupted, or has no recorded end. */
    UNFINISHED(Level.WARNING),
    /**
     * Ticks are skipped, because the leader cannot determine whether an earlier leader has already
     * started them.
     */
    SKIPPED_IN_DOUBT(Level.WARNING),
    /**
     * A tick runs because of {@code atLeastOnceWithin}, although an earlier leader may already have
     * started that tick.
     */
    RUN_IN_DOUBT(Level.WARNING),
    GIVEN_UP(Level.WARNING),
    WRONG_CLOCK(Level.WARNING),
    /** A follower's job is overdue, because the leader has not scheduled that job. */
    UNKNOWN_TO_LEADER(Level.WARNING),
    /**
     * The leader's schedule differs from the recorded schedule, and the job is overdue according to
     * the leader's schedule.
     */
    DUE_BY_OTHER_SCHEDULE(Level.WARNING),
    /** A past tick is skipped, because the job has just run according to another schedule. */
    SKIPPED_BY_OTHER_SCHEDULE(Level.WARNING),
    OTHER_SCHEDULE(Level.INFO),
    /** A tick did not run, because the leader has not scheduled the job. */
    LAPSED(Level.INFO),
    REPEATED(Level.INFO),
    RUN_WITHOUT_RECORD(Level.INFO),
    /** A job was registered after the last tick of its schedule. */
    SCHEDULE_ENDED(Level.INFO),
    /** A run of a job with a period of an hour or more has started. */
    STARTED(Level.INFO),
    ENDED(Level.INFO);

    private final Level level;

    Kind(Level level) {
      this.level = level;
    }

    /** Returns whether this kind is logged as a warning. */
    public boolean isWarning() {
      return level == Level.WARNING;
    }

    /** Returns whether this kind reports a run that is unfinished, or that may be unfinished. */
    public boolean isUnfinished() {
      return this == UNFINISHED || this == SKIPPED_IN_DOUBT || this == RUN_IN_DOUBT;
    }
  }

  public String text() {
    return "Job '" + job + "' " + detail;
  }
}
