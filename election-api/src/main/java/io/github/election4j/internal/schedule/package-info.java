/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Decides which scheduled jobs are due, for the engine and for {@code ManualElection}. The classes
 * do not read a clock or start threads. The caller supplies the time and the threads, so the
 * simulation can run the same code. Read {@link io.github.election4j.internal.schedule.Timetable}
 * first. Not part of the API.
 */
package io.github.election4j.internal.schedule;
