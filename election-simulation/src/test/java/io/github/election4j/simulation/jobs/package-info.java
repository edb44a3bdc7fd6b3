/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Simulates scheduled jobs while the leadership moves and the wall clock changes, and checks which
 * ticks run. Start reading at {@code JobStory}.
 */
package io.github.election4j.simulation.jobs;
