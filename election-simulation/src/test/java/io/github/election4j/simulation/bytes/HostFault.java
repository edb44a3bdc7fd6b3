/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

/** What {@link HostFaultInjector} can do to a run. Each fault ends by itself. */
enum HostFault {
  /** Holds all bytes between two sets of hosts, in both directions. */
  PARTITION,
  /** Holds the bytes of one direction between two hosts. */
  ONE_WAY_STALL,
  /** Lengthens the delay of one direction between two hosts. */
  SLOW_LINK,
  /** Resets the connections between two hosts. */
  RESET,
  /** Resets the connections of a host, and fails connects with "no route". */
  UNREACHABLE,
  /** Resets the connections of a host that is alive, and refuses connects. */
  FIREWALL,
  /** Resets the connections of a host, and lets its names lead to an address that refuses. */
  WRONG_NAME,
  /** Stops all threads of a process between their tasks. */
  PAUSE,
  /** Stops one thread between its tasks. */
  STALL_THREAD,
  /** Stops one thread in the middle of a task, see {@link Preemption}. */
  PREEMPT,
  /** Ends a process. Its host closes the sockets and keeps the page cache. */
  KILL,
  /** Ends a process and its host: peers hear nothing, and unsynced sectors may be lost. */
  POWER_LOSS,
  SLOW_DISK,
  /** Closes one election of a process, and starts it again. */
  CLOSE_ELECTION,
  /** Closes all elections of a process, which closes its port. */
  CLOSE_PROCESS,
  /** Fails all members of a process, which then closes without a hand-over. */
  FAIL_PROCESS,
  HAND_OVER,
  /** Lets the members of a process forget their leaders, as {@code Election.reset} does. */
  FORGET_LEADER,
  /** Adds, removes, promotes or demotes a member. */
  CHANGE_MEMBERS,
  /** Wipes a host, which returns at its old address: with its old id and options, or a new id. */
  REPLACE_MEMBER,
  /** Wipes a quorum of the founders of a grown cluster, which return with their old options. */
  LOSE_FOUNDERS,
  /** Sends a release in the name of a leader, see {@link Impostor}. */
  IMPOSTOR,
  /** Makes a member ineligible. In runs with this fault some members also start so. */
  INELIGIBLE
}
