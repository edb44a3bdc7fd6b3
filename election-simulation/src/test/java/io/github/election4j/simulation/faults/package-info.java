/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Plants the faults of {@code faults.txt} in the real code, one at a time, and requires that a
 * simulation, the exploration or a scenario finds each fault.
 */
package io.github.election4j.simulation.faults;
