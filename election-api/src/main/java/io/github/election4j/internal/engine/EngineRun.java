/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.engine;

import io.github.election4j.ScheduledRun;
import java.util.Optional;

/**
 * A {@link ScheduledRun} of the library's engine, which the Spring starter asks for the outcome.
 */
public interface EngineRun extends ScheduledRun {

  /** Returns whether this run, which has just returned or thrown, counts as interrupted. */
  boolean isInterrupted(Optional<Throwable> thrown);
}
