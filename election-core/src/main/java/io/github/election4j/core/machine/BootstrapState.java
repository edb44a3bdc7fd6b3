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
 * What this node knows of the other founders' lists, until the first configuration is confirmed
 * (design, section 5 rule 12, Bootstrap). Immutable.
 */
record BootstrapState(
    Set<String> agreed, Map<String, Disagreement> disagreements, boolean yielded) {

  /** No list is known, or the first configuration is confirmed. */
  static final BootstrapState NONE = new BootstrapState(Set.of(), Map.of(), false);

  /** As {@link #NONE}, for a node that has given up its own list to join another cluster. */
  static final BootstrapState YIELDED = new BootstrapState(Set.of(), Map.of(), true);

  /** Another list of a member of ours. It counts until that member shows ours. */
  record Disagreement(Configuration list, String differences) {}

  /**
   * Whether the bootstrap is still in progress. It ends when an active leader writes the second
   * version, and versions never go back, so the version shows this at every member, also after a
   * restart. A configuration of unknown origin has no bootstrap.
   */
  static boolean isInProgress(Configuration configuration) {
    return configuration.id().version() == ConfigurationId.FIRST.version()
        && configuration.origin() != Configuration.UNKNOWN_ORIGIN;
  }

  /** Whether the founders were discovered rather than configured. */
  static boolean isDiscovered(Configuration configuration) {
    return configuration.origin() < 0;
  }

  /** Whether a leader was elected with this list: it has written it again under its term. */
  static boolean hasElectedLeader(Configuration configuration) {
    return configuration.id().isNewerThan(ConfigurationId.FIRST);
  }

  /** Whether this is a list of founders, with which no leader was elected yet. */
  static boolean isBeforeFirstElection(Configuration configuration) {
    return isInProgress(configuration) && !hasElectedLeader(configuration);
  }

  /** Whether a leader was active with this list and a quorum has confirmed it. */
  static boolean isComplete(Configuration configuration) {
    return configuration.id().version() > ConfigurationId.FIRST.version();
  }

  /**
   * Whether {@code other}, a configuration of the same cluster, replaces {@code ours}. Normally the
   * newer id wins. A founder that was always alone also accepts a higher version from a lower term:
   * only it could have written that version, so it must have lost its record.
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
   * A stored record without members, at a node that was given a list, shows that it has yielded.
   */
  static BootstrapState initial(VoteRecord record, Configuration given) {
    return record.configuration().equals(Configuration.NONE) && isInProgress(given)
        ? YIELDED
        : NONE;
  }

  /** The record that a node starts with. */
  static VoteRecord initialRecord(Optional<VoteRecord> stored, Configuration given, long identity) {
    return stored
        .map(record -> withCorrectedFounders(record, given))
        .orElseGet(() -> new VoteRecord(Ballot.NONE, given, 0, 0, identity));
  }

  /**
   * Gives a restarted founder its new list if the stored one is unconfirmed, so that a mistyped
   * list can be corrected without a new state directory. Vote and promise are kept. Safety: a
   * discovered list with which a leader was elected stays, because that leader may be active. Any
   * other discovered list is dropped.
   */
  private static VoteRecord withCorrectedFounders(VoteRecord stored, Configuration given) {
    boolean bound =
        isDiscovered(stored.configuration()) && hasElectedLeader(stored.configuration());
    // Safety: the other discovered members may have bootstrapped a cluster since they were asked.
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

  /** Records that a member has shown our list, which ends a disagreement with it. */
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

  /** Records that a member has another list. */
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
    disagreements.forEach(
        (peer, disagreement) ->
            result.add(new NodeView.OtherFounders(peer, disagreement.differences())));
    return result;
  }
}
