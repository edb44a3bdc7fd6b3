/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Leader;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.Sender;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The leader that this node knows. {@code incarnation} is the one in its heartbeats, and is empty
 * if the leader is known only from a hint of the member {@code hintedBy}.
 *
 * <p>A refusal names a leader only if the refusing voter considers that leader alive. A leader that
 * is known only from such a hint is no reason to refuse a candidate or to wait, and is forgotten
 * when {@code hintedBy} stops naming it. Otherwise two members could keep each other from replacing
 * a dead leader (design, section 3 rule 4, Pre-vote).
 */
record LeaderContact(
    long term,
    String id,
    OptionalLong incarnation,
    Optional<String> hintedBy,
    long heardAtNanos,
    boolean suspected) {

  static LeaderContact heard(long term, Sender leader, long nowNanos) {
    return new LeaderContact(
        term,
        leader.id(),
        OptionalLong.of(leader.incarnation()),
        Optional.empty(),
        nowNanos,
        false);
  }

  static LeaderContact hinted(long term, String id, String peer, long nowNanos) {
    return new LeaderContact(term, id, OptionalLong.empty(), Optional.of(peer), nowNanos, false);
  }

  LeaderContact withSuspicion() {
    return new LeaderContact(term, id, incarnation, hintedBy, heardAtNanos, true);
  }

  boolean heard() {
    return incarnation.isPresent();
  }

  boolean isHintedBy(String peer) {
    return hintedBy.isPresent() && hintedBy.get().equals(peer);
  }

  /** The leader as the API reports it. Returns {@code last} itself if nothing has changed. */
  Optional<Leader> toLeader(Configuration configuration, Optional<Leader> last) {
    String address = configuration.member(id).map(ConfigurationMember::address).orElse("");
    boolean same =
        last.isPresent()
            && last.get().term() == term
            && last.get().id().equals(id)
            && last.get().address().equals(address);
    return same ? last : Optional.of(new Leader(id, address, term));
  }

  /** Whether the leader was heard with exactly this id and incarnation. */
  boolean isProcess(String member, long memberIncarnation) {
    return id.equals(member) && incarnation.equals(OptionalLong.of(memberIncarnation));
  }

  /** Whether others have lately said that they hear this leader, though this node does not. */
  boolean isHintedRecently(long nowNanos, long maxElectionNanos) {
    return !heard() && nowNanos - heardAtNanos < 2 * maxElectionNanos;
  }

  /**
   * Whether a voter refuses others because of this leader: it has heard it within the shortest
   * election timeout (thesis 4.2.3).
   */
  boolean isAlive(long nowNanos, long minElectionNanos) {
    return heard() && !suspected && nowNanos - heardAtNanos < minElectionNanos;
  }
}
