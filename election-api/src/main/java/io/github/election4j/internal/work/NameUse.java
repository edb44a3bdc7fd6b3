/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import io.github.election4j.JobStatus;

/**
 * The right of one call to run under its name. Either {@link #onRefused} follows, or {@link
 * #onStarted} and {@link #onEnded}.
 */
interface NameUse {
  /** For a call that has no name, or whose thread has the name already. */
  NameUse NONE = () -> {};

  /** Whether the call is a run of a scheduled job, and so has the grace period of such runs. */
  default boolean isScheduled() {
    return false;
  }

  void onRefused();

  default void onStarted(Run run) {}

  /** {@code hasStopped} is the result of {@link Run#hasStoppedForHandOver}. */
  default void onEnded(JobStatus.Outcome outcome, boolean hasStopped) {
    onRefused();
  }
}
