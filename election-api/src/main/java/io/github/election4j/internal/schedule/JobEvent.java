/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import java.time.Instant;

/**
 * Something that an operator must know about a job. The log gets the text, and the simulation's
 * checker reads the other components.
 *
 * @param tick the tick that the event is about, or the first of several
 * @param detail follows the job's quoted name
 */
public record JobEvent(Kind kind, String job, Instant tick, String detail) {

  /** The type of an event, which also determines its log level. */
  public enum Kind {
    /** A run of an earlier leader was interrupted, or has no recorded end. */
    UNFINISHED,
    /** The ticks up to a doubt are skipped, because they may have started. */
    SKIPPED_IN_DOUBT,
    /** A tick from before a doubt runs, because of {@code atLeastOnceWithin}. */
    RUN_IN_DOUBT,
    GIVEN_UP,
    WRONG_CLOCK,
    LEFT_TO_LEGACY_MEMBER,
    /** A follower has a job that is overdue, because the leader lacks it. */
    UNKNOWN_TO_LEADER,
    /** The leader's schedule differs from the recorded schedule, and makes a past tick due. */
    DUE_BY_OTHER_SCHEDULE,
    OTHER_SCHEDULE,
    /** A tick has passed under a leader that lacks the job. */
    LAPSED,
    REPEATED,
    RUN_WITHOUT_RECORD,
    /** A job was registered after the last tick of its schedule. */
    SCHEDULE_ENDED,
    /** A run of an infrequent job has started. */
    STARTED,
    ENDED;

    /** The warnings are declared first. */
    public boolean isWarning() {
      return compareTo(OTHER_SCHEDULE) < 0;
    }

    /** Whether a run has not finished, or may not have. */
    public boolean isUnfinished() {
      return this == UNFINISHED || this == SKIPPED_IN_DOUBT || this == RUN_IN_DOUBT;
    }
  }

  public String text() {
    return "Job '" + job + "' " + detail;
  }
}
