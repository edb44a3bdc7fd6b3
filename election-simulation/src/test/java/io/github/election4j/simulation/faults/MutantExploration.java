/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.faults;

import io.github.election4j.core.testkit.Violation;
import java.util.Optional;

/** What a test sees of the exploration that a {@link MutantLoader} has defined again. */
public interface MutantExploration {

  /** Explores the plan in a row of the test's table. */
  Optional<Violation> explore(int row);
}
