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
 * The latest known incarnation of each peer. Immutable. Each state directory counts its own starts,
 * so numbers are comparable only within one identity (design, section 5 rule 13, Lost state
 * directory).
 *
 * @param ambiguous the ids that have, or may have, left the configuration since this node started,
 *     oldest first. Such an id can return with another directory, which uses the same numbers
 *     again.
 */
record Incarnations(Map<String, Sender> latest, Set<String> ambiguous) {

  /** Stands for an unknown incarnation; real ones count from 1. */
  static final long UNKNOWN = 0;

  /**
   * How many former members are remembered. Only a proof of death or a message that is still under
   * way needs the entry, and none is under way for so many changes of members.
   */
  static final int MAX_FORMER_MEMBERS = WireLimits.MAX_MEMBERS;

  static final Incarnations NONE = new Incarnations(Map.of(), Set.of());

  Optional<Sender> of(String peer) {
    return Optional.ofNullable(latest.get(peer));
  }

  /** The latest known incarnation of a peer, or {@link #UNKNOWN} if it has proved none. */
  long incarnationOf(String peer) {
    Sender known = latest.get(peer);
    return known == null ? UNKNOWN : known.incarnation();
  }

  boolean isStale(Sender peer) {
    return peer.incarnation() < incarnationOf(peer.id()) && !hasOtherDirectory(peer);
  }

  /** Whether the peer has proved another identity before. */
  boolean hasOtherDirectory(Sender peer) {
    long known = identityOf(peer.id());
    return known != ConfigurationMember.UNKNOWN_IDENTITY
        && peer.identity() != ConfigurationMember.UNKNOWN_IDENTITY
        && peer.identity() != known;
  }

  /** Whether the id and an incarnation together name one process only. */
  boolean namesOneProcess(String peer) {
    return !ambiguous.contains(peer);
  }

  /**
   * Notes the members that have left, or may have left and returned, between two configurations.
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
   * Whether a configuration that this node has not seen may lie between two others. The last one of
   * an earlier term may never have been confirmed, so its successors can descend from the version
   * before it.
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

  /** The identity that a peer has proved; unknown if it has proved none. */
  long identityOf(String peer) {
    Sender known = latest.get(peer);
    return known == null ? ConfigurationMember.UNKNOWN_IDENTITY : known.identity();
  }

  /**
   * Records only the priority of an unverified sender. A forged incarnation or identity would
   * silence the real member.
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
