/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The rules of the election: votes, leadership, leases and membership. They follow Ongaro and
 * Ousterhout, section 5; Ongaro's thesis, 3.10, 4.2.3, 6.2 and 9.6; Schultz et al., Design and
 * Analysis of a Logless Dynamic Reconfiguration Protocol.
 *
 * <p>The package is a pure state machine. {@link ElectionMachine} takes one {@link Input} and the
 * current time, and returns an ordered list of {@link Effect}s. The package has no thread, clock,
 * lock, file, socket or source of randomness, which a test verifies. The same code can therefore
 * run in production with threads and disks, in the simulation with a virtual clock and a seed, and
 * in the exploration with every possible order of inputs.
 *
 * <p>Start reading at {@link ElectionMachine}, {@link RoleState} and {@link RaftState}. Each group
 * of rules has its own class, which reads and changes the node's {@code RaftState}. {@link
 * Invariants} are always checked.
 *
 * <ul>
 *   <li><b>State:</b> {@code DurableState}, {@code Transitions}, {@code Outbox}, {@code NodeView}.
 *   <li><b>Election:</b> {@code Campaign}, {@code Voter}, {@code Terms}, {@code Rank}, {@code
 *       LeaderContact}.
 *   <li><b>Lease:</b> {@code Lease}, {@code Promises}, {@code LeaderDuties}, {@code Quorum}, {@code
 *       ProgressTracker}, {@code LeaseRenewal}, {@code RepetitionRules}, {@code Tenure}. {@code
 *       LeaderDuties.onPaused} begins the resumption of a lease that has expired in a pause.
 *   <li><b>End of a leadership:</b> {@code HandOver}, {@code StepDown}, {@code Succession}.
 *   <li><b>Members:</b> {@code Reconfiguration*}, {@code ConfigurationInstaller}, {@code
 *       ReplicaRules}, {@code Recovery}.
 *   <li><b>First start:</b> {@code Bootstrap*}, {@code DiscoveredBootstrap}.
 *   <li><b>Checks of senders:</b> {@code SenderCheck}, {@code MessageValidator}, {@code
 *       Incarnations}, {@code Duplicate*Check}.
 * </ul>
 *
 * <p>An input is a timeout, a message, a command or the completion of a write. An effect is a
 * write, a reply, a call, a timer, a view or an event.
 *
 * <p>To add a rule, first describe it in the design document. Then add a test that cites the rule,
 * the implementation, and a planted fault (a deliberate bug that the tests must detect) that omits
 * the rule.
 */
package io.github.election4j.core.machine;
