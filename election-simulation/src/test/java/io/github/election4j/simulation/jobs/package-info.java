/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Simulates scheduled jobs while the leadership moves and the wall clock changes, and checks which
 * ticks run. Start reading at {@code JobStory}.
 *
 * <p>{@code JobSimulationTest} runs the real driver, timetable and records in virtual time. Each
 * seed chooses jobs, clock skew and a story, such as rolling restarts, deployments, crashes,
 * freezes, partitions or a step of the wall clock. Replicas get rolling updates, which change the
 * members.
 *
 * <p>{@code TickPromise} checks that a tick starts at most once and is not lost without a warning.
 * {@code Excuses} has the only exceptions, which the manual lists. Each rule has a planted fault.
 *
 * <p>{@code OldRunPromise} checks that no job starts while a former leader is still running it,
 * except within the manual's limits. {@code OldRunWait} computes those limits from what the
 * simulated network has delivered, refused or lost. A job that has waited must start as soon as a
 * limit is reached, and a job without an old run must not wait at all.
 *
 * <p>In five of 64 seeds, and in every story of {@code JobStory.ofPauses}, leaders pause during an
 * infrequent run, and another event happens as they wake up. Some of those clusters have volatile
 * votes, and in some an operator changes the voters. {@code LeaseGaps} checks that only a pause
 * during such a run leaves an expired lease undecided, and for at most one lease of waking time.
 */
package io.github.election4j.simulation.jobs;
