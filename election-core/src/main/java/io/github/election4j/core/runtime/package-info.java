/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Wires the parts of an election together, and implements the API on top of them. Every blocking
 * wait of the core is here, on a thread of the caller or of a close, and never in a step.
 *
 * <p>Begin with {@code Components.wire}. The core has six layers. Each package, with its
 * subpackages, uses only packages of the layers below it. {@code ArchitectureTest} checks this
 * list.
 *
 * <ol>
 *   <li>{@code runtime}
 *   <li>{@code app}, {@code monitor}
 *   <li>{@code driver}, {@code manual}
 *   <li>{@code store}, {@code work}
 *   <li>{@code platform}, {@code replicas}, {@code schedule}
 *   <li>{@code log}, {@code machine}, {@code records}
 * </ol>
 *
 * <h2>Closing an election</h2>
 *
 * <p>{@code CloseSequence} has the steps. {@code Shutdown} blocks between the steps, on a thread of
 * {@code ClosePool}. The simulation waits in virtual time instead.
 *
 * <ol>
 *   <li>The member becomes ineligible permanently, so a leader hands over. The close waits until
 *       the member no longer leads. A replica also waits until it has left its cluster ({@code
 *       ReplicaDriver.leave}).
 *   <li>The machine ends. If that step does not run in time, {@code GroupDriver.abandon} ends the
 *       member without the step.
 *   <li>The port closes when no task is running, or when the lease has expired.
 * </ol>
 *
 * <h2>Threads</h2>
 *
 * <p>The elections of a process share one {@code Host} and its {@code Scheduler}. The socket
 * transport lists its own threads in its package comment.
 *
 * <dl>
 *   <dt>{@code election-timer}
 *   <dd>One per process. Wakes all elections. A heartbeat that postpones a timeout does not touch
 *       the timer: the timer fires at the earlier time and finds the new deadline.
 *   <dt>{@code election-steps}
 *   <dd>One per process. Takes steps on behalf of the application's threads.
 *   <dt>{@code election-worker}
 *   <dd>Started on demand for anything that may block, and renamed after its current work.
 *   <dt>{@code election-jobs}
 *   <dd>A worker, while an election decides which scheduled jobs are due. Calls the functions of
 *       schedules, and starts runs.
 *   <dt>{@code election-store}
 *   <dd>Two per state directory. One writes all waiting votes with one fsync, and the other saves
 *       the records of jobs and checks the disk. A custom vote store has a thread of this name
 *       during its calls, with the context of the code that started the member. At most 32 such
 *       threads run at a time, not counting calls that take over 25 ms.
 *   <dt>{@code election-ID-call-PEER}
 *   <dd>A virtual thread for each request over a blocking transport. Sends the request, and takes a
 *       step with the reply.
 *   <dt>{@code election-ID-task-of-term-N}, which ends in {@code -JOB} for a scheduled job, {@code
 *       election-ID-listener}, {@code election-ID-observer}
 *   <dd>One per task, listener and monitoring plug-in. Plug-ins that do not need their own thread
 *       ({@code needsOwnThread}), such as JFR and JMX, use workers instead: 4 at a time, not
 *       counting calls that take over 100 ms.
 *   <dt>{@code election-store-dispatcher}, {@code election-observer-dispatcher}
 *   <dd>One of each, while a custom store or a plug-in without its own thread is open. They start
 *       the threads for the calls of those stores and plug-ins.
 *   <dt>{@code election-close}
 *   <dd>Started on demand, up to 16 at first. Closes elections.
 *   <dt>{@code election-ID-replicas}
 *   <dd>One per replica. Starts a thread {@code election-ID-lookup} for each lookup of the replica
 *       list.
 *   <dt>{@code election-ID-discovery}
 *   <dd>One per supplier of members. Polls the supplier.
 *   <dt>{@code election-shutdown}
 *   <dd>The one shutdown hook of the process. Closes the elections that hand over on shutdown.
 *   <dt>{@code election-rehearsal}
 *   <dd>Runs for about a second, to warm up the code of a failover.
 *   <dt>{@code election-log}
 *   <dd>Passes lines to the logger, and ends when idle.
 *   <dt>{@code election-name-HOST}
 *   <dd>One per lookup that checks a host name in a replica list.
 * </dl>
 *
 * <p><b>No thread that a lease depends on waits</b> for a disk, a logger, application code or the
 * scheduler of virtual threads:
 *
 * <ul>
 *   <li>A {@code ReentrantLock} guards the state of an election, but no thread waits for that lock.
 *       A thread queues its input and calls {@code tryLock}, and the holder empties the queue
 *       ({@code SerialExecutor}). Otherwise a parked virtual thread without a carrier would block
 *       all threads behind it.
 *   <li>The application's threads leave their input to {@code election-steps}, because an interrupt
 *       would close the channel that a step writes to.
 *   <li>Writes are asynchronous: see the package {@code store}.
 *   <li>Platform threads take over if virtual threads do not run in time ({@code StarvedTest}).
 *   <li>Locks are held for microseconds, and never while application code runs. Two locks are held
 *       for longer, and no step takes them: the lock of {@code MembersCommand} during a change of
 *       members, and the lock of the transport's {@code PortRegistry} while a port is being bound.
 * </ul>
 *
 * <p>Shared threads inherit nothing from the thread that starts them ({@code SharedThreads}).
 */
package io.github.election4j.core.runtime;
