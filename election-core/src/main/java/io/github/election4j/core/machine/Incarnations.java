/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.Sender;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The latest known start of each peer. Immutable. */
record Incarnations(Map<String, Sender> latest) {

  /** Starts are counted from 1. */
  static final long NO_START = 0;

  static final Incarnations NONE = new Incarnations(Map.of());

  Optional<Sender> of(String peer) {
    return Optional.ofNullable(latest.get(peer));
  }

  /** The latest known start of a peer; none if it has never proved one. */
  long startOf(String peer) {
    Sender known = latest.get(peer);
    return known == null ? NO_START : known.incarnation();
  }

  boolean isStale(Sender peer) {
    return peer.incarnation() < startOf(peer.id());
  }

  /** The later known start, if the peer's is an earlier one. */
  Optional<Long> newerThan(Sender peer) {
    return isStale(peer) ? of(peer.id()).map(Sender::incarnation) : Optional.empty();
  }

  /** The identity that a peer has proved; unknown if it has proved none. */
  long identityOf(String peer) {
    Sender known = latest.get(peer);
    return known == null ? ConfigurationMember.UNKNOWN_IDENTITY : known.identity();
  }

  /**
   * Notes a peer without proof. Its priority counts. Its start number and identity do not, because
   * false ones would silence the real member.
   */
  Incarnations withWordOf(Sender peer) {
    String id = peer.id();
    return isStale(peer)
        ? this
        : with(new Sender(id, startOf(id), identityOf(id), peer.priority()));
  }

  Incarnations with(Sender peer) {
    if (peer.equals(latest.get(peer.id())) || isStale(peer)) {
      return this;
    }
    Map<String, Sender> all = new HashMap<>(latest);
    all.put(peer.id(), peer);
    return new Incarnations(Collections.unmodifiableMap(all));
  }
}
