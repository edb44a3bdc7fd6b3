/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The statistics of each peer. Steps change the set of peers; any thread reads it. */
final class PeerStatsTable {

  /** Immutable and replaced as a whole. */
  private volatile Map<String, PeerStats> byId = Map.of();

  /** Keeps the statistics of these peers, starts them for new ones, and drops all others. */
  void retain(Collection<String> ids) {
    Map<String, PeerStats> next = new LinkedHashMap<>();
    ids.forEach(id -> next.put(id, find(id).orElseGet(() -> new PeerStats(id))));
    byId = next;
  }

  Optional<PeerStats> find(String id) {
    return Optional.ofNullable(byId.get(id));
  }

  Collection<PeerStats> all() {
    return byId.values();
  }
}
