/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Simulates scheduled jobs while the leadership moves and the wall clock changes, and checks which
 * ticks run. Start reading at {@code JobStory}.
 *
 * <p>{@code JobSimulationTest} runs the real driver and timetable in virtual time. Each seed
 * chooses jobs and a story, such as rolling restarts, crashes, freezes, partitions, a step of the
 * wall clock or a change of daylight saving time. Replicas get rolling updates only.
 *
 * <p>The test checks the manual's rules for scheduled jobs. It accepts a lost or repeated tick only
 * in the cases that the manual documents. Each rule has a planted fault.
 */
package io.github.election4j.simulation.jobs;
