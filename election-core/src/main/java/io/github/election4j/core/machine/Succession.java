/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.wire.PeerRequest.Release;
import java.util.Optional;

/**
 * How this node last became the leader. The work of a leader can outlive its lease, as the program
 * of {@code election run} does, so the next leader must know whether such work may still be running
 * (design, section 4 rule 8, Hand-over). Immutable.
 *
 * @param term the latest term in which this node has held the promises for a lease; -1 if none
 * @param predecessor who led before {@code term}
 * @param mayHaveHadLeader whether the cluster may have had a leader, as far as this process knows
 */
public record Succession(long term, Predecessor predecessor, boolean mayHaveHadLeader) {

  /** What a leader knows about the leader before it. */
  public enum Predecessor {
    /** The cluster has had no leader, as far as this process knows. */
    NONE,
    /** The leader of the previous term has released its lease, after its work had ended. */
    HANDED_OVER,
    /** This process was also the leader of the previous term. */
    ITSELF,
    /** There may have been a leader that has not handed over, and its work may still be running. */
    UNKNOWN
  }

  /**
   * Returns the value at the start of a process. Replicas form a new cluster when too many of them
   * restart, so a replica cannot rule out a leader of an earlier cluster.
   */
  static Succession initial(boolean isReplica) {
    return new Succession(-1, Predecessor.NONE, isReplica);
  }

  Succession withPossibleLeader() {
    return new Succession(term, predecessor, true);
  }

  /**
   * Returns the value once this node holds the promises for a lease of {@code leaderTerm}.
   *
   * @param release the latest release that this node has accepted. Safety: it counts only if it is
   *     of the previous term, because any term between the two may have had another leader
   */
  Succession leading(long leaderTerm, Optional<Release> release) {
    if (leaderTerm == term) {
      return this;
    }
    return new Succession(leaderTerm, predecessorIn(leaderTerm - 1, release), mayHaveHadLeader);
  }

  private Predecessor predecessorIn(long previousTerm, Optional<Release> release) {
    if (term == previousTerm) {
      return Predecessor.ITSELF;
    }
    if (release.isPresent() && release.get().term() == previousTerm) {
      return Predecessor.HANDED_OVER;
    }
    return mayHaveHadLeader ? Predecessor.UNKNOWN : Predecessor.NONE;
  }
}
