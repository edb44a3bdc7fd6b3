/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Simulates whole processes at the level of bytes: the real driver, socket transport and group
 * commit, on simulated threads and disks. Start reading at {@code ByteSimulation}.
 *
 * <p>Everything runs on one real thread, including the close of an election, and over the same
 * {@code SimulatedTcp} as the transport's tests. Three to six processes have up to six elections
 * each. A seed gives the same trace in any JVM. TLS, the NIO event loop, the state directory and
 * the blocking waits of {@code core.runtime} do not run here.
 *
 * <h2>Faults</h2>
 *
 * <p>The faults ({@code HostFault}) include partial reads, stalls, resets, misleading host names,
 * torn writes at a power loss, initial members that lose their disks, new processes beside a
 * discovered cluster, a thread that stalls within a task, a renewal that is published after the
 * lease has ended, and an impostor.
 *
 * <p>Like the simulation of messages, this simulation follows the manual's procedure for a lost
 * disk, mixes fixed timeouts with different maximum timeouts, and sometimes mixes the default
 * timeouts with the fixed timeouts of {@code LOCAL}.
 *
 * <p>In every eighth seed, each leader is in a run of an infrequent job and pauses more often, so
 * leases are resumed. Half of those clusters have volatile votes, and their members never restart.
 *
 * <h2>Requirements</h2>
 *
 * <ul>
 *   <li>A group has at most one active leader, and a term has at most one leader. Terms and votes
 *       survive crashes.
 *   <li>A call completes at most once, and only with its peer's reply to that request.
 *   <li>Each lease and each confirmed beat is backed by promises that were really given.
 *   <li>Once a task has seen that a lease has expired, the lease stays expired and the leader steps
 *       down. An expiry that nobody has seen can be undone only by a renewal that began in time, or
 *       by a resumption after a thread was stopped during an infrequent run. Both are covered by
 *       promises, and no other member was active in between.
 *   <li>No other member is active before a lease ends, unless the lease was released or, with
 *       {@code refusedMeansDead}, the leader's port may have closed.
 *   <li>No task is running when its leader releases the lease. After a close or a failure, no other
 *       task starts while the old task is still running within its lease.
 *   <li>After the faults stop, all members follow one active leader, the cluster has the intended
 *       members, and the timeouts shrink.
 * </ul>
 *
 * <h2>Running it</h2>
 *
 * <p>This command runs fresh seeds for an hour. {@code -Dsimulation.seed=N} replays one seed
 * instead.
 *
 * <pre>
 * mvn -pl election-simulation -am test -Dtest=ByteSimulationTest \
 *     -Dsurefire.failIfNoSpecifiedTests=false -Dsimulation.seconds=3600
 * </pre>
 *
 * <p>From seed 1,000,000 on, every fourth seed replaces the sockets by the adapter for a {@code
 * ByteTransport}: see {@code DatagramTransport}.
 *
 * <p>A negative seed runs replicas, as the package {@code replicas} describes, and every third
 * negative seed uses a list of pods. {@code SeedRunner replicas SECONDS} runs fresh negative seeds.
 */
package io.github.election4j.simulation.bytes;
