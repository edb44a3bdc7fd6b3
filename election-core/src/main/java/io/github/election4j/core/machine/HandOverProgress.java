/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The progress of a hand-over: a successor is ready, the tasks end, and one successor after another
 * gets the release until one campaigns (design, section 4 rule 8, Hand-over). Immutable.
 */
record HandOverProgress(
    Phase phase, Optional<String> wanted, Set<String> tried, long deadlineNanos) {

  enum Phase {
    /** There is no hand-over. */
    NOT_REQUESTED,
    /** The leader leads on until a successor has its configuration. */
    SUCCESSOR_CATCHING_UP,
    /** The tasks must end before anything is released. */
    TASKS_ENDING,
    /** The successor must confirm that it campaigns. */
    RELEASED
  }

  static final HandOverProgress NONE =
      new HandOverProgress(Phase.NOT_REQUESTED, Optional.empty(), Set.of(), 0);

  static HandOverProgress requested(Optional<String> wanted, long deadlineNanos) {
    return new HandOverProgress(Phase.SUCCESSOR_CATCHING_UP, wanted, Set.of(), deadlineNanos);
  }

  HandOverProgress endingTasks(long newDeadlineNanos) {
    return new HandOverProgress(Phase.TASKS_ENDING, wanted, tried, newDeadlineNanos);
  }

  HandOverProgress trying(String successor) {
    Set<String> all = new TreeSet<>(tried);
    all.add(successor);
    return new HandOverProgress(Phase.RELEASED, wanted, Set.copyOf(all), deadlineNanos);
  }

  /** A successor has not used its release, so it counts as not asked. */
  HandOverProgress refusedBy(String successor) {
    Set<String> rest = new TreeSet<>(tried);
    rest.remove(successor);
    return new HandOverProgress(phase, wanted, Set.copyOf(rest), deadlineNanos);
  }

  /** The successor that campaigns; empty if several were asked. */
  Optional<String> onlyTried() {
    return tried.size() == 1 ? tried.stream().findFirst() : Optional.empty();
  }

  /** Whether the present phase has a deadline. */
  boolean hasDeadline() {
    return phase == Phase.SUCCESSOR_CATCHING_UP || phase == Phase.TASKS_ENDING;
  }

  boolean isInProgress() {
    return phase != Phase.NOT_REQUESTED;
  }
}
