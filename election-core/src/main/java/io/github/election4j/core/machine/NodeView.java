/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Leader;
import io.github.election4j.Role;
import io.github.election4j.wire.Configuration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The state of a node for readers that take no lock. Readers compare the lease with their own
 * clock, so there is no flag for being active.
 */
public record NodeView(
    Role role, long term, Optional<Leader> leader, Lease lease, Cluster cluster) {

  public boolean isActive(long nowNanos) {
    return lease.isValid(nowNanos);
  }

  /** Whether the node was closed or has failed. */
  public boolean isEnded() {
    return role == Role.CLOSED || role == Role.FAILED;
  }

  /** Whether the leadership of a term was gained and not given up. Its lease may have expired. */
  public boolean holdsLease(long ofTerm) {
    return role == Role.LEADER && term == ofTerm && lease.held();
  }

  /** How long the node stays active without a renewal; 0 if it is not active. */
  public long remainingNanos(long nowNanos) {
    return isActive(nowNanos) ? lease.untilNanos() - nowNanos : 0;
  }

  /** Compares the fields without allocating a view, because most steps change nothing visible. */
  public boolean matches(Role itsRole, long itsTerm, Optional<Leader> itsLeader, Lease itsLease) {
    return role == itsRole && term == itsTerm && leader.equals(itsLeader) && lease.equals(itsLease);
  }

  /** The configuration, and the reason of a failure. */
  public record Cluster(
      Configuration configuration, Optional<String> failure, List<OtherFounders> otherFounders) {

    /** Without other founders. */
    public Cluster(Configuration configuration, Optional<String> failure) {
      this(configuration, failure, List.of());
    }

    /** Copies the list. */
    public Cluster {
      otherFounders = List.copyOf(otherFounders);
    }

    /**
     * Compares the fields. The configuration is nearly always the same instance, which is cheap.
     */
    public boolean matches(
        Configuration members, Optional<String> otherFailure, List<OtherFounders> others) {
      return Objects.equals(configuration, members)
          && failure.equals(otherFailure)
          && otherFounders.equals(others);
    }
  }

  /** Another member has a different list of founders. */
  public record OtherFounders(String member, String differences) {}
}
