/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The progress of a hand-over (design, section 4 rule 8, Hand-over). The leader first waits for a
 * successor to be ready, and then for its own tasks to end. It then sends the release to one
 * successor after another, until a successor campaigns. Immutable.
 *
 * @param wanted the successor of a transfer, or empty for a resignation
 * @param orResign whether the leader resigns if the transfer is refused, because a resignation was
 *     requested while the transfer was pending
 */
record HandOverProgress(
    Phase phase, Optional<String> wanted, boolean orResign, Set<String> tried, long deadlineNanos) {

  enum Phase {
    /** There is no hand-over. */
    NOT_REQUESTED,
    /** The leader continues to lead until a successor holds the current configuration. */
    SUCCESSOR_CATCHING_UP,
    /**
     * The leader has given up its lease, and waits for its tasks to end before sending the release.
     */
    TASKS_ENDING,
    /**
     * The leader has sent the release, and waits for the successor to confirm that it campaigns.
     */
    RELEASED
  }

  static final HandOverProgress NONE =
      new HandOverProgress(Phase.NOT_REQUESTED, Optional.empty(), false, Set.of(), 0);

  HandOverProgress catchingUp(Optional<String> successor, long untilNanos) {
    return new HandOverProgress(
        Phase.SUCCESSOR_CATCHING_UP, successor, orResign, tried, untilNanos);
  }

  HandOverProgress resigningIfRefused() {
    return new HandOverProgress(phase, wanted, true, tried, deadlineNanos);
  }

  HandOverProgress endingTasks(long newDeadlineNanos) {
    return new HandOverProgress(Phase.TASKS_ENDING, wanted, orResign, tried, newDeadlineNanos);
  }

  HandOverProgress trying(String successor) {
    Set<String> all = new TreeSet<>(tried);
    all.add(successor);
    return new HandOverProgress(Phase.RELEASED, wanted, orResign, Set.copyOf(all), deadlineNanos);
  }

  /**
   * Removes {@code successor} from {@code tried}, because it refused the hand-over and so has not
   * used the release.
   */
  HandOverProgress refusedBy(String successor) {
    Set<String> rest = new TreeSet<>(tried);
    rest.remove(successor);
    return new HandOverProgress(phase, wanted, orResign, Set.copyOf(rest), deadlineNanos);
  }

  /** Returns the successor that was sent the release, or empty unless exactly one was tried. */
  Optional<String> onlyTried() {
    return tried.size() == 1 ? tried.stream().findFirst() : Optional.empty();
  }

  boolean hasDeadline() {
    return phase == Phase.SUCCESSOR_CATCHING_UP || phase == Phase.TASKS_ENDING;
  }

  boolean isInProgress() {
    return phase != Phase.NOT_REQUESTED;
  }
}
