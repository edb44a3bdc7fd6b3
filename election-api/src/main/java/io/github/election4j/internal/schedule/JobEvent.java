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

  /** What has happened. */
  public enum Kind {
    /** A run of an earlier leader was interrupted, or has no recorded end. */
    UNFINISHED,
    /** A leader in doubt skips the ticks up to the beginning of its leadership. */
    SKIPPED_IN_DOUBT,
    /** A leader in doubt runs a tick that may have run, because of {@code atLeastOnceWithin}. */
    RUN_IN_DOUBT,
    GIVEN_UP,
    WRONG_CLOCK,
    LEFT_TO_LEGACY_MEMBER,
    REPEATED,
    RUN_WITHOUT_RECORD;

    public boolean isWarning() {
      return this != REPEATED && this != RUN_WITHOUT_RECORD;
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
