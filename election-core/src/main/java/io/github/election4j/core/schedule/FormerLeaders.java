/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import java.util.function.Consumer;

/** The leaders of earlier terms, which {@link OldRuns} asks about their runs. */
public interface FormerLeaders {

  /** The result of one question. */
  sealed interface Reply {

    record Answered(RunningJobs jobs) implements Reply {}

    /** The member's address has refused a connection, so its process has probably ended. */
    record Refused() implements Reply {}

    /** The question has timed out, or has failed in a way that says nothing about the process. */
    record Silent() implements Reply {}
  }

  /**
   * Whether this process remembers another member as the leader of {@code term}, and has seen no
   * refusal at that member's address since.
   */
  boolean canAsk(long term);

  /**
   * Asks the leader of {@code term} which jobs it is running. {@code receiver} is called once,
   * later, on the timetable's thread, and {@link Timetable#poll} is called afterwards.
   */
  void ask(long term, Consumer<Reply> receiver);
}
