/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.core.testkit.Violation;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks {@link Invariant#LEASE_END_IS_RESPECTED}. A task or a supervised program may rely on the
 * end of a lease after its leader has stepped down or crashed.
 */
public final class LeaseEnds {

  private final Roster roster;
  private final Timeline timeline;
  private final List<NodeClock> clocks;
  private final List<End> ends = new ArrayList<>();

  /** The latest end that a node has shown in a term, on its own clock. */
  private record End(int node, long term, long untilNanos) {}

  LeaseEnds(Roster roster, Timeline timeline, List<NodeClock> clocks) {
    this.roster = roster;
    this.timeline = timeline;
    this.clocks = clocks;
  }

  /** Whether a lease is valid and has an end, which that of a sole voter has not. */
  public static boolean isBounded(Lease lease, long nowNanos, MachineSettings settings) {
    return lease.isValid(nowNanos)
        && lease.untilNanos() - nowNanos <= settings.leaseNanos(settings.maxPromiseNanos());
  }

  public void shows(int node, long term, Lease lease, MachineSettings settings) {
    if (isBounded(lease, clocks.get(node).read(timeline.now()), settings)) {
      End end = new End(node, term, lease.untilNanos());
      ends.removeIf(
          old -> old.node == node && old.term == term && leftNanos(old) <= leftNanos(end));
      ends.add(end);
    }
  }

  public void released(int node, long term) {
    ends.removeIf(end -> end.node == node && end.term == term);
  }

  /** Others may have proof that the node's processes are dead, up to the one of this term. */
  public void provedDead(int node, long upToTerm) {
    ends.removeIf(end -> end.node == node && end.term <= upToTerm);
  }

  /** A node that waits for earlier leases is active. */
  void isActive(int node, long term) {
    ends.removeIf(end -> leftNanos(end) <= 0);
    for (End end : ends) {
      if (end.node != node && end.term < term) {
        throw new Violation(
            Invariant.LEASE_END_IS_RESPECTED,
            "%s is active in term %d, %d ns before the end of a lease that %s showed in term %d"
                .formatted(roster.id(node), term, leftNanos(end), roster.id(end.node), end.term));
      }
    }
  }

  private long leftNanos(End end) {
    return end.untilNanos - clocks.get(end.node).read(timeline.now());
  }
}
