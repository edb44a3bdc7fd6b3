/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Runs the byte-level simulation with recorded or lasting delays, to test how members stretch their
 * timeouts.
 *
 * <p>{@code SlowHostsTest} adds a lasting delay of up to 0.9 s to the network and the disk, and
 * requires a stable leader. It runs with the default timeouts, and with adaptive timeouts that
 * begin at {@code LOCAL}.
 *
 * <h2>The score</h2>
 *
 * <p>{@code StretchScoreTest} replays traces of recorded delays, with exact clocks, the real
 * periods, and a TCP window of at least 4 KiB. It compares the result with {@code score.md} in this
 * package's resources, which has these columns:
 *
 * <dl>
 *   <dt>lost
 *   <dd>The leaderships that were lost although the leader had not failed.
 *   <dt>crash, freeze
 *   <dd>The mean time without a leader, if the leader fails at one of eight random moments. The
 *       trace with 100 elections uses two moments.
 *   <dt>default
 *   <dd>These figures with the default timeouts.
 *   <dt>{@code LOCAL}, stretching
 *   <dd>These figures with {@code timing=local} and {@code stretch-up-to=2s}.
 *   <dt>floor
 *   <dd>These figures for the shortest fixed lease that loses no leadership on the trace.
 * </dl>
 *
 * <p>With the default timeouts, a trace may lose at most one leadership, and the failover after a
 * crash may take at most twice the floor or twice the default lease, whichever is longer. With
 * {@code LOCAL}, that failover may take three times the floor.
 *
 * <p>{@code -Dgolden.update=true} searches for each floor and rewrites the file. Without that
 * option, the test checks only the recorded floor and the step below it.
 *
 * <h2>Traces</h2>
 *
 * <p>{@code benchmarks/run --record NAME --results FOLDER} records a trace from three real
 * processes. It records each interval of more than 30 ms in which the transport's thread did not
 * respond, and the replay stops the whole process for that interval. The first lines of a trace say
 * what happened, and how many leaderships the real processes lost. All traces are recorded except
 * {@code pause-after-calm}, which is composed.
 *
 * <p>The replay is only a model: it can lose a leadership on a trace on which the real processes
 * lost none.
 */
package io.github.election4j.simulation.bytes.stretching;
