/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.RequestHeader;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The promises that the members of one group have given, as seen between transport and driver. It
 * shows a lease without promises at once, where two active leaders would also need a partition.
 */
final class PromiseLedger {

  /** Covers the rounding of a lease's length and of the clocks. */
  private static final long TOLERANCE_NANOS = 1_000;

  private final Map<Key, Promise> promises = new HashMap<>();

  private record Key(String voter, String leader, long term) {}

  private record Promise(long untilTrueNanos, ConfigurationId confirmed) {
    boolean lastsUntil(long trueNanos) {
      return untilTrueNanos + TOLERANCE_NANOS >= trueNanos;
    }

    Promise merge(Promise other) {
      return new Promise(
          Math.max(untilTrueNanos, other.untilTrueNanos),
          other.confirmed.isNewerThan(confirmed) ? other.confirmed : confirmed);
    }
  }

  /** A voter has granted a request, and has confirmed a configuration in its reply. */
  void add(String voter, RequestHeader request, long untilTrueNanos, ConfigurationId confirmed) {
    Key key = new Key(voter, request.sender().id(), request.term());
    promises.merge(key, new Promise(untilTrueNanos, confirmed), Promise::merge);
  }

  boolean hasPromised(String voter, RequestHeader request, long untilTrueNanos) {
    Promise promise = promises.get(new Key(voter, request.sender().id(), request.term()));
    return promise != null && promise.lastsUntil(untilTrueNanos);
  }

  boolean isPromised(String leader, long term, Configuration voters, long untilTrueNanos) {
    return hasQuorum(leader, term, voters, promise -> promise.lastsUntil(untilTrueNanos));
  }

  boolean isConfirmed(String leader, long term, Configuration changed) {
    return hasQuorum(
        leader, term, changed, promise -> !changed.id().isNewerThan(promise.confirmed()));
  }

  /** Counts by itself, because the quorum functions of the library are under test. */
  private boolean hasQuorum(
      String leader, long term, Configuration configuration, Predicate<Promise> counts) {
    int surplus = 0;
    for (ConfigurationMember member : configuration.members()) {
      if (member.voter()) {
        Promise promise = promises.get(new Key(member.id(), leader, term));
        surplus += member.id().equals(leader) || (promise != null && counts.test(promise)) ? 1 : -1;
      }
    }
    return surplus > 0;
  }
}
