/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The checks that several simulations and the exploration share. A check that finds a broken
 * invariant throws a {@code Violation}, which ends the run.
 */
package io.github.election4j.simulation.checks;
