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
 * What this node knows about the current leader. Normally the node has received the leader's
 * heartbeats, and {@code incarnation} is the incarnation in those heartbeats. If the node knows the
 * leader only from a hint in a reply of the member {@code hintedBy}, {@code incarnation} is empty.
 *
 * <p>A voter adds such a hint to a refusal only if the voter considers the leader alive. This node
 * neither refuses candidates nor waits because of a hint, and forgets the leader when a reply of
 * {@code hintedBy} no longer has the hint. Otherwise two members could keep each other from
 * replacing a dead leader (design, section 3 rule 4, Pre-vote).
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

  /**
   * Converts this contact to the API's {@link Leader}. Returns {@code last} itself if nothing has
   * changed.
   */
  Optional<Leader> toLeader(Configuration configuration, Optional<Leader> last) {
    String address = configuration.member(id).map(ConfigurationMember::address).orElse("");
    boolean same =
        last.isPresent()
            && last.get().term() == term
            && last.get().id().equals(id)
            && last.get().address().equals(address);
    return same ? last : Optional.of(new Leader(id, address, term));
  }

  /** Whether the leader's heartbeats came from exactly this member id and incarnation. */
  boolean isProcess(String member, long memberIncarnation) {
    return id.equals(member) && incarnation.equals(OptionalLong.of(memberIncarnation));
  }

  /**
   * Whether this node knows the leader only from another member's hint, and that hint is recent.
   */
  boolean isHintedRecently(long nowNanos, long maxElectionNanos) {
    return !heard() && nowNanos - heardAtNanos < 2 * maxElectionNanos;
  }

  /**
   * Whether this node has received a heartbeat from the leader within the shortest election
   * timeout, and has no evidence that the leader has failed. A voter refuses candidates while this
   * is true (thesis 4.2.3).
   */
  boolean isAlive(long nowNanos, long minElectionNanos) {
    return heard() && !suspected && nowNanos - heardAtNanos < minElectionNanos;
  }
}
