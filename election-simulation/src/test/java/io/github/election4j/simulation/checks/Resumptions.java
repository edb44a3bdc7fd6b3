/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Counts the resumed leases of a search, so that a test can require each kind. */
public final class Resumptions {

  public enum Kind {
    ANY,
    /** The leader had not finished a change of members. */
    DURING_CHANGE,
    /** The voters would have forgotten their votes at a restart. */
    WITH_VOLATILE_VOTES
  }

  private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);

  public void add(boolean isDuringChange, boolean hasVolatileVotes) {
    counts.merge(Kind.ANY, 1L, Long::sum);
    if (isDuringChange) {
      counts.merge(Kind.DURING_CHANGE, 1L, Long::sum);
    }
    if (hasVolatileVotes) {
      counts.merge(Kind.WITH_VOLATILE_VOTES, 1L, Long::sum);
    }
  }

  public void addAll(Resumptions other) {
    other.counts.forEach((kind, count) -> counts.merge(kind, count, Long::sum));
  }

  public long count(Kind kind) {
    return counts.getOrDefault(kind, 0L);
  }

  /** The kinds that have happened less than {@code least} times. */
  public List<Kind> rarerThan(long least) {
    return Stream.of(Kind.values()).filter(kind -> count(kind) < least).toList();
  }

  @Override
  public String toString() {
    return "%d resumptions (%d during a change, %d with volatile votes)"
        .formatted(count(Kind.ANY), count(Kind.DURING_CHANGE), count(Kind.WITH_VOLATILE_VOTES));
  }
}
