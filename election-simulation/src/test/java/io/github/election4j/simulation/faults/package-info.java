/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Plants the faults of {@code faults.txt} in the real code, one at a time, and requires that a
 * simulation, the exploration or a scenario finds each fault.
 *
 * <p>The file {@code mutants.md} in this package's resources lists the faults. A fault that only a
 * few seeds find has a scripted scenario instead, in {@code ScenarioFaultsTest}. The byte-level
 * simulation has its own planted faults. It must also report no violation when the frames that end
 * a repetition are dropped, because safety does not depend on those frames.
 */
package io.github.election4j.simulation.faults;
