/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.core.testkit.Violation;
import java.util.Optional;

/** A simulated cluster, from its start to its end. */
public interface Run {

  /** Runs to the end. Throws {@link Violation}. */
  void run();

  Timeline timeline();

  /** Runs to the end, or to the first invariant that is broken. */
  default Optional<Violation> violation() {
    return Violation.of(this::run);
  }
}
