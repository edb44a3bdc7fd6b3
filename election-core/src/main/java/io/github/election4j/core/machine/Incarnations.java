/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.WireLimits;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The latest known incarnation of each peer. An incarnation orders the starts of one state
 * directory, so two incarnations are comparable only if they have the same identity (design,
 * section 5 rule 13, Lost state directory). Immutable.
 *
 * @param ambiguous the ids that have left, or may have left, the configuration since this node
 *     started, oldest first. A member can return under such an id with another state directory, and
 *     then reuses the same incarnation numbers.
 */
record Incarnations(Map<String, Sender> latest, Set<String> ambiguous) {

  /** The value for an unknown incarnation. Real incarnations start at 1. */
  static final long UNKNOWN = 0;

  /**
   * How many former members are remembered. An entry is needed only to check a proof of death or a
   * message that is still in flight, and neither is delayed across this many membership changes.
   */
  static final int MAX_FORMER_MEMBERS = WireLimits.MAX_MEMBERS;

  static final Incarnations NONE = new Incarnations(Map.of(), Set.of());

  Optional<Sender> of(String peer) {
    return Optional.ofNullable(latest.get(peer));
  }

  /**
   * Returns the latest known incarnation of {@code peer}, or {@link #UNKNOWN} if no verified
   * message from that peer has been recorded.
   */
  long incarnationOf(String peer) {
    Sender known = latest.get(peer);
    return known == null ? UNKNOWN : known.incarnation();
  }

  boolean isStale(Sender peer) {
    return peer.incarnation() < incarnationOf(peer.id()) && !hasOtherDirectory(peer);
  }

  /**
   * Whether {@code peer} has a different identity, and thus a different state directory, than the
   * last verified sender with the same id.
   */
  boolean hasOtherDirectory(Sender peer) {
    long known = identityOf(peer.id());
    return known != ConfigurationMember.UNKNOWN_IDENTITY
        && peer.identity() != ConfigurationMember.UNKNOWN_IDENTITY
        && peer.identity() != known;
  }

  /**
   * Whether the id {@code peer} and an incarnation number identify a single process. Returns false
   * if the member may have left the configuration and returned with another state directory.
   */
  boolean namesOneProcess(String peer) {
    return !ambiguous.contains(peer);
  }

  /**
   * Returns a copy in which the members that have left between the two configurations, or may have
   * left and returned, are {@code ambiguous}.
   */
  Incarnations afterChange(Configuration before, Configuration after) {
    Set<String> all = new LinkedHashSet<>(ambiguous);
    for (ConfigurationMember member : before.members()) {
      Optional<ConfigurationMember> now = after.member(member.id());
      boolean stays =
          now.isPresent()
              && (member.isIdentified()
                  ? now.get().identity() == member.identity()
                  : !maySkipVersions(before.id(), after.id()));
      if (!stays) {
        all.remove(member.id());
        all.add(member.id());
      }
    }
    List<String> former = all.stream().filter(id -> !after.names(id)).toList();
    Map<String, Sender> kept = new HashMap<>(latest);
    for (String oldest : former.subList(0, Math.max(0, former.size() - MAX_FORMER_MEMBERS))) {
      all.remove(oldest);
      kept.remove(oldest);
    }
    return new Incarnations(Collections.unmodifiableMap(kept), Collections.unmodifiableSet(all));
  }

  /**
   * Whether this node may have missed a configuration between {@code before} and {@code after}. If
   * the terms differ, {@code before} may never have been confirmed, so {@code after} may descend
   * from the version that preceded {@code before}.
   */
  private static boolean maySkipVersions(ConfigurationId before, ConfigurationId after) {
    long common =
        before.term() == after.term()
            ? before.version()
            : Math.max(ConfigurationId.FIRST.version(), before.version() - 1);
    return after.version() > common + 1;
  }

  /** The known incarnation, if it is later than the one that {@code peer} presents. */
  Optional<Long> newerThan(Sender peer) {
    return isStale(peer) ? of(peer.id()).map(Sender::incarnation) : Optional.empty();
  }

  /**
   * Returns the identity of the last verified sender with the id {@code peer}, or {@link
   * ConfigurationMember#UNKNOWN_IDENTITY} if there was none.
   */
  long identityOf(String peer) {
    Sender known = latest.get(peer);
    return known == null ? ConfigurationMember.UNKNOWN_IDENTITY : known.identity();
  }

  /**
   * Records only the priority of an unverified sender. The incarnation and the identity are
   * ignored, because forged values would make this node refuse the real member's messages.
   */
  Incarnations withPriorityOf(Sender peer) {
    String id = peer.id();
    return isStale(peer)
        ? this
        : with(new Sender(id, incarnationOf(id), identityOf(id), peer.priority()));
  }

  Incarnations with(Sender peer) {
    if (peer.equals(latest.get(peer.id())) || isStale(peer)) {
      return this;
    }
    Map<String, Sender> all = new HashMap<>(latest);
    all.put(peer.id(), peer);
    return new Incarnations(Collections.unmodifiableMap(all), ambiguous);
  }
}
