/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.VoteRecord;
import io.github.election4j.wire.VoteRecord.Ballot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What this node knows about the other founders' member lists, until the first configuration is
 * confirmed (design, section 5 rule 12, Bootstrap). Immutable.
 */
record BootstrapState(
    Set<String> agreed, Map<String, Disagreement> disagreements, boolean yielded) {

  /** The state when no other founder's list is known, or the first configuration is confirmed. */
  static final BootstrapState NONE = new BootstrapState(Set.of(), Map.of(), false);

  /** As {@link #NONE}, for a node that has given up its own list to join another cluster. */
  static final BootstrapState YIELDED = new BootstrapState(Set.of(), Map.of(), true);

  /**
   * A peer's list of founders that differs from this node's list. The disagreement lasts until the
   * peer confirms this node's list.
   */
  record Disagreement(Configuration list, String differences) {}

  /**
   * Whether the bootstrap of {@code configuration} is still in progress. The bootstrap ends when an
   * active leader writes the second version. Versions never decrease, so every member can tell from
   * the version alone, even after a restart. Returns false for a configuration of unknown origin.
   */
  static boolean isInProgress(Configuration configuration) {
    return configuration.id().version() == ConfigurationId.FIRST.version()
        && configuration.origin() != Configuration.UNKNOWN_ORIGIN;
  }

  /** Whether the founders were discovered rather than configured. */
  static boolean isDiscovered(Configuration configuration) {
    return configuration.origin() < 0;
  }

  /**
   * Whether a leader has been elected with {@code configuration}. A new leader rewrites the
   * configuration under its own term, so the id is then newer than {@link ConfigurationId#FIRST}.
   */
  static boolean hasElectedLeader(Configuration configuration) {
    return configuration.id().isNewerThan(ConfigurationId.FIRST);
  }

  /**
   * Whether {@code configuration} is a list of founders with which no leader has been elected yet.
   */
  static boolean isBeforeFirstElection(Configuration configuration) {
    return isInProgress(configuration) && !hasElectedLeader(configuration);
  }

  /**
   * Whether the bootstrap of {@code configuration} is complete: a quorum has confirmed the first
   * version, and an active leader has written a later version.
   */
  static boolean isComplete(Configuration configuration) {
    return configuration.id().version() > ConfigurationId.FIRST.version();
  }

  /**
   * Whether {@code other}, a configuration of the same cluster, replaces {@code ours}. Normally the
   * configuration with the newer id wins. A founder that has always been the only member also
   * accepts a higher version from a lower term. Only that founder could have written the higher
   * version, so the founder must have lost its vote record.
   */
  static boolean isOutdated(Configuration ours, Configuration other) {
    boolean alwaysAlone =
        ours.members().size() == 1 && ours.id().version() <= ConfigurationId.FIRST.version() + 1;
    boolean later =
        other.id().version() > ours.id().version()
            && Era.isSame(other.id().term(), ours.id().term());
    return other.id().isNewerThan(ours.id()) || (alwaysAlone && later);
  }

  BootstrapState cleared() {
    return yielded ? YIELDED : NONE;
  }

  BootstrapState withNobodyAgreed() {
    return new BootstrapState(Set.of(), disagreements, yielded);
  }

  /**
   * Returns the state at startup. If founders are configured but the vote record has no members,
   * the node discarded its list before this restart, and still waits to join an existing cluster.
   */
  static BootstrapState initial(VoteRecord record, Configuration given) {
    return record.configuration().equals(Configuration.NONE) && isInProgress(given)
        ? YIELDED
        : NONE;
  }

  /**
   * Returns the vote record with which a node starts: the stored record, or a new record at the
   * first start.
   */
  static VoteRecord initialRecord(Optional<VoteRecord> stored, Configuration given, long identity) {
    return stored
        .map(record -> withCorrectedFounders(record, given))
        .orElseGet(() -> new VoteRecord(Ballot.NONE, given, 0, 0, identity));
  }

  /**
   * Replaces an unconfirmed stored list of founders with the {@code given} list, so that a mistyped
   * list can be corrected without a new state directory. The vote and the promise are kept. A
   * stored discovered list is dropped if no leader has been elected with it. Safety: once a leader
   * has been elected, the discovered list is kept, because that leader may be active.
   */
  private static VoteRecord withCorrectedFounders(VoteRecord stored, Configuration given) {
    boolean bound =
        isDiscovered(stored.configuration()) && hasElectedLeader(stored.configuration());
    // Safety: discovery must run again, because the other discovered members may have bootstrapped
    // a cluster since this node last polled them.
    boolean unasked =
        isDiscovered(stored.configuration()) && isBeforeFirstElection(stored.configuration());
    boolean corrected =
        isInProgress(stored.configuration())
            && !bound
            && isInProgress(given)
            && stored.configuration().origin() != given.origin();
    return corrected || unasked
        ? new VoteRecord(
            stored.ballot(),
            given,
            stored.longestPromiseNanos(),
            stored.incarnation(),
            stored.identity())
        : stored;
  }

  /**
   * Records that {@code member} has confirmed this node's list of founders, and removes any
   * disagreement with that member.
   */
  BootstrapState withAgreed(String member) {
    if (agreed.contains(member)) {
      return this;
    }
    Set<String> agreeing = new HashSet<>(agreed);
    agreeing.add(member);
    Map<String, Disagreement> others = new TreeMap<>(disagreements);
    others.remove(member);
    return new BootstrapState(
        Collections.unmodifiableSet(agreeing), Collections.unmodifiableMap(others), yielded);
  }

  /**
   * Records that {@code peer} has a different list of founders, and no longer counts as agreeing.
   */
  BootstrapState with(String peer, Disagreement disagreement) {
    Set<String> agreeing = new HashSet<>(agreed);
    agreeing.remove(peer);
    Map<String, Disagreement> all = new TreeMap<>(disagreements);
    all.put(peer, disagreement);
    return new BootstrapState(
        Collections.unmodifiableSet(agreeing), Collections.unmodifiableMap(all), yielded);
  }

  List<NodeView.OtherFounders> otherFounders() {
    if (disagreements.isEmpty()) {
      return List.of();
    }
    List<NodeView.OtherFounders> result = new ArrayList<>(disagreements.size());
    disagreements.forEach((peer, disagreement) ->
        result.add(new NodeView.OtherFounders(peer, disagreement.differences())));
    return List.copyOf(result);
  }
}
