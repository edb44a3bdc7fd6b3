/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Runs the application's work on the leader, for the engine and for {@code ManualElection}. Both
 * implement {@link io.github.election4j.internal.work.WorkHost}, and call {@link
 * io.github.election4j.internal.work.LeaderWork}. Not part of the API.
 *
 * <p>Read {@code RunRegistry} first. Every run is registered there, and the class comment explains
 * why no run can start after the lease has been released. A <em>trigger</em> does nothing but
 * decide when a run should start:
 *
 * <ul>
 *   <li>{@code TaskTrigger}: when a leadership is gained ({@code whileLeader}).
 *   <li>{@code CallTrigger}: when the application calls {@code runIfLeader} or {@code
 *       runJobIfLeader}.
 *   <li>{@code TimetableTrigger}: when a job is due ({@code schedule}).
 * </ul>
 *
 * <p>To add a trigger, write a class like these three, and construct it in {@code LeaderWork}.
 * Extend {@code Registered} to give the runs their own threads, and report each run's result to
 * {@code Outcomes}. A trigger does not have to handle hand-overs, interrupts or grace periods,
 * unless it starts runs during a hand-over (see {@code RunRegistry.Holder}).
 */
package io.github.election4j.internal.work;
