/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Decides which scheduled jobs are due, for a real member and for a manual member. The classes do
 * not read a clock or start threads. The caller supplies the time and the threads, so the
 * simulation can run the same code. Read {@link io.github.election4j.core.schedule.Timetable}
 * first.
 */
package io.github.election4j.core.schedule;
