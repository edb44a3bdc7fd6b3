/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.faults;

import io.github.election4j.core.testkit.Violation;
import java.util.Optional;

/** What a test sees of the simulation that a {@link MutantLoader} has defined again. */
public interface MutantSearch {

  record Result(long events, Optional<Violation> broken) {}

  Result run(Mutant.Ground ground, long seed);
}
