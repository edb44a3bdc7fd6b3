/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Virtual time for the tests of the core and for {@code election-simulation}: the timeline, the
 * clocks, a platform without threads, and the invariants that a run can violate.
 */
package io.github.election4j.core.testkit;
