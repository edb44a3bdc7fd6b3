/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import java.util.Optional;

/**
 * A permit for one call of {@code runJobIfLeader} to use a job name. The caller must invoke either
 * {@link #onRefused}, or {@link #onStarted} and then {@link #onEnded}. If {@code onStarted} throws,
 * the caller must invoke {@code onRefused}.
 */
interface NameUse {
  /** Used for a call that has no job name, or whose thread already holds the job name. */
  NameUse NONE = () -> {};

  /**
   * Whether the call is a run of a scheduled job, in which case the grace period for scheduled runs
   * applies.
   */
  default boolean isScheduled() {
    return false;
  }

  void onRefused();

  default void onStarted(Run run) {}

  /**
   * By default only releases the name, as {@link #onRefused} does, because a call that belongs to
   * no scheduled job has no outcome to record.
   */
  default void onEnded(Run run, Optional<Throwable> thrown) {
    onRefused();
  }
}
