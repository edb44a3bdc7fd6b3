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
 * An immutable snapshot of a node's state, which other threads read without a lock. The snapshot
 * has no "active" flag, because each reader compares the lease with the current time.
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

  /**
   * Whether this node has become the active leader of {@code ofTerm} and has not given up its
   * lease. The result can be true even if the lease has expired.
   */
  public boolean holdsLease(long ofTerm) {
    return role == Role.LEADER && term == ofTerm && lease.held();
  }

  /** Whether this view is of {@code ofTerm}, and its lease ends later than {@code other}. */
  public boolean outlasts(long ofTerm, Lease other) {
    return term == ofTerm && lease.untilNanos() - other.untilNanos() > 0;
  }

  /** How long the node stays active without a renewal; 0 if it is not active. */
  public long remainingNanos(long nowNanos) {
    return isActive(nowNanos) ? lease.untilNanos() - nowNanos : 0;
  }

  /**
   * Whether this view has the given values. This method saves the caller from allocating a new view
   * for the comparison, because most steps leave the view unchanged.
   */
  public boolean matches(Role itsRole, long itsTerm, Optional<Leader> itsLeader, Lease itsLease) {
    return role == itsRole && term == itsTerm && leader.equals(itsLeader) && lease.equals(itsLease);
  }

  /**
   * The published configuration, the reason for this node's failure if it has failed, and the peers
   * that have a different list of initial members.
   */
  public record Cluster(
      Configuration configuration, Optional<String> failure, List<OtherFounders> otherFounders) {

    /** Creates an instance with an empty {@code otherFounders}. */
    public Cluster(Configuration configuration, Optional<String> failure) {
      this(configuration, failure, List.of());
    }

    public Cluster {
      otherFounders = List.copyOf(otherFounders);
    }

    /**
     * Whether this record has the given values. The comparison is cheap, because {@code members} is
     * nearly always the same instance as {@code configuration}.
     */
    public boolean matches(
        Configuration members, Optional<String> otherFailure, List<OtherFounders> others) {
      return Objects.equals(configuration, members)
          && failure.equals(otherFailure)
          && otherFounders.equals(others);
    }
  }

  /**
   * A peer whose list of initial members differs from this node's list, with a description of the
   * differences.
   */
  public record OtherFounders(String member, String differences) {}
}
