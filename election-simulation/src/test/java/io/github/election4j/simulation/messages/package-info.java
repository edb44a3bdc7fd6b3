/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Simulates members with disks at the level of messages: the real machine and driver, under random
 * faults of networks, processes, disks and clocks. Start reading at {@code SimulatedRun}.
 *
 * <p>A run has one to nine members. {@code Invariant} lists what is checked after every event. When
 * the faults stop, an eligible member must become leader and stay leader. Lengthened timeouts must
 * shrink again, unless the disks are slow. Six runs in seven repeat heartbeats, three in four may
 * lengthen their timeouts, and one in four changes the eligibility of members.
 *
 * <h2>Faults</h2>
 *
 * <ul>
 *   <li>The network loses, delays, duplicates and reorders messages and beats. It has partitions,
 *       including one-way partitions.
 *   <li>Processes pause or crash, even between two effects or during a write. They stall while
 *       their beats continue, and restart with other settings. In one run of five, a leader stalls
 *       in a step that stops its beats, while some followers are cut off.
 *   <li>Tasks end late, after their grace period, or not until the faults stop. Jobs are shorter or
 *       longer than the grace period, and run inside or outside a task.
 *   <li>Disks respond late, never, or with an error. They are wiped while a quorum remains, and the
 *       run then follows the manual's procedure for a lost disk.
 *   <li>Clocks run inside and outside the assumed drift, timers fire early, and the wall clock
 *       jumps.
 *   <li>Members join, leave, move and are replaced, and a lost majority is recovered.
 *   <li>Attackers send any message at any time: see the package {@code hostile}.
 * </ul>
 *
 * <p>Members with fixed timeouts are mixed with members that have different maximum timeouts. Some
 * runs mix the default timeouts with the fixed timeouts of {@code LOCAL}.
 *
 * <p>{@code CommandsRun} uses the same cluster, but asks for members and hand-overs through the
 * blocking methods of {@code Election}, with one group and with sibling groups.
 *
 * <p>{@code SlowMembersTest} adds a lasting delay of up to 1.1 s to the network and the disk, and
 * requires a stable leader. It runs with the default timeouts, and with adaptive timeouts that
 * begin at {@code LOCAL}.
 */
package io.github.election4j.simulation.messages;
