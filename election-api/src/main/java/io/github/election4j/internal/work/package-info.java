/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Runs the application's work on the leader, for the engine and for {@code ManualElection}. Both
 * implement {@link io.github.election4j.internal.work.WorkHost}, and call {@link
 * io.github.election4j.internal.work.LeaderWork}. Not part of the API.
 *
 * <p>Read {@code RunRegistry} first. Every run is registered there, and its comment explains why no
 * run can start after a release. A <em>trigger</em> only decides when a run should start:
 *
 * <ul>
 *   <li>{@code TaskTrigger}: when a leadership is gained ({@code whileLeader}).
 *   <li>{@code CallTrigger}: when the application calls ({@code runJobIfLeader}).
 *   <li>{@code TimetableTrigger}: when a job is due ({@code schedule}).
 * </ul>
 *
 * <p>A further trigger would be a class beside these three, which {@code LeaderWork} constructs. To
 * give its runs their own threads, it would extend {@code Registered}. Unless it takes a hold to
 * start runs during a hand-over, it would need no code for hand-overs, interrupts or grace periods,
 * and would report its results to {@code Outcomes}.
 */
package io.github.election4j.internal.work;
