/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Simulates replicas without disks on a platform like Kubernetes, with scaling, rolling updates,
 * reused addresses and stale lists. Start reading at {@code ReplicaRun}.
 *
 * <h2>The platform</h2>
 *
 * <p>The simulation of messages and the byte-level simulation both run replicas under {@code
 * Orchestrator}, a simulated platform with three nodes. The platform runs one application, or two
 * applications that have the same group and share a pool of addresses. It scales each application
 * between 0 and 12 pods, performs rolling updates with a surge and a readiness gate, and reuses
 * addresses. It interrupts closes, and it kills, pauses and partitions processes and nodes.
 *
 * <p>Each lookup of the replica list is out of date by a different amount. A lookup may be slow,
 * fail, hang, return nothing, or return only the caller. Processes may have different staleness
 * settings, and the wall clock of one host may be wrong by an hour.
 *
 * <h2>Requirements</h2>
 *
 * <p>In addition to the checks of leases:
 *
 * <ul>
 *   <li>No replica is eligible in the other application's cluster.
 *   <li>Each active leader has a higher term than all earlier leaders, even those of earlier
 *       clusters. The exception is a cluster with fewer than three initial members, one of which
 *       had the wrong clock.
 *   <li>In a run with only scaling and rolling updates, no gap between active leaders exceeds 1 s,
 *       unless a task overruns its grace period.
 *   <li>After the faults stop and the replica list is correct, a leader is active within the
 *       staleness, plus 10 s, plus 0.5 s per replica. Then all pods become members, the number of
 *       voters is odd, and the only eligible replica leads.
 *   <li>If the replica list hides the other side of a partition, the checker must find two active
 *       leaders.
 * </ul>
 *
 * <p>An address may pass to the other application at once, but returns only after the staleness, as
 * the design assumes. A quarter of the runs with two applications break that assumption, and at
 * times list the pods of both applications. Those runs do not require exclusivity. They require
 * that each application ends with a leader and with its own members.
 *
 * <h2>Drills</h2>
 *
 * <p>A quarter of all runs are {@code Drills}: one event at a time, on a settled cluster whose
 * tasks may overrun their grace period.
 *
 * <ul>
 *   <li>The cluster must survive a kill at any moment of a close, if it would survive a crash of
 *       the same processes.
 *   <li>The cluster must survive the loss of a node, if any choice of voters would survive that
 *       loss.
 *   <li>A new replica must be admitted within seconds, even during a hand-over.
 *   <li>A replica that restarts while the replica list is unavailable must be admitted when the
 *       list is available again.
 *   <li>A rollout that corrects a broken image must finish.
 * </ul>
 *
 * <p>In further runs, each process starts at a reachable address that is never listed, and then
 * moves to another address. The test chooses the new address; {@code ReplicaMoverTest} covers the
 * real choice.
 *
 * <h2>A failure and a close</h2>
 *
 * <p>In {@code FailureAndClose}, one machine fails and another replica closes, at each pair of
 * moments around a run of a nightly job. The story has the default times, so it shows how long a
 * cluster of three replicas cannot survive a failure after a close, or a close after a failure. The
 * closing replica has no replacement, gets one at its close, or has one that has already joined.
 *
 * <h2>Pauses during a run</h2>
 *
 * <p>In every eighth seed with failures, each leader is in a run of an infrequent job and keeps
 * pausing, often during a change of members. {@code LeaseGaps} checks each expired lease.
 *
 * <p>A {@code PauseStory} has the default times. Each of its {@code PauseScripts} aims at one rule
 * of resumption, or at one end of the followers' wait. Its other plots put each {@code WakingEvent}
 * near the waking of three or five replicas. A run must survive a pause of up to 8 s, and the
 * cluster must keep its majority, unless the event itself rules that out.
 *
 * <h2>Lists of pods</h2>
 *
 * <p>With a list of pods ({@code PodRecords}), each read is consistent, but may be slow, fail, hang
 * or be refused. A pod's record appears up to 8 s after its process has started. The record remains
 * for up to 8 s after the address has passed to another pod of either application. The same
 * requirements apply, and the time limit for a leader counts from the last late status. If a
 * replica does not check the record of its own pod, the simulation finds two active leaders.
 *
 * <p>{@code -Dsimulation.seconds} runs {@code ReplicaSimulationTest} for that long with each kind
 * of list, and {@code PausedLeaderTest} too.
 */
package io.github.election4j.simulation.replicas;
