/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Verdict;
import java.util.EnumMap;
import java.util.Map;

/** Counts the states of stretching that a run reaches, so that a test can require them. */
public final class Stretches {

  /** What a member has done. */
  public enum Kind {
    STRETCHED,
    SHRUNK,
    HEARTBEAT_REFUSED,
    VOTE_REFUSED
  }

  private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);

  public void onTiming(Timing before, Timing after) {
    int change = after.minElectionTimeout().compareTo(before.minElectionTimeout());
    if (change != 0) {
      add(change > 0 ? Kind.STRETCHED : Kind.SHRUNK);
    }
  }

  /** Honest members find only the length of a promise implausible. */
  public void onReply(PeerRequest request, PeerReply reply) {
    if (reply.header().verdict() == Verdict.IMPLAUSIBLE) {
      add(request instanceof PeerRequest.VoteRequest ? Kind.VOTE_REFUSED : Kind.HEARTBEAT_REFUSED);
    }
  }

  private void add(Kind kind) {
    counts.merge(kind, 1, Integer::sum);
  }

  public int count(Kind kind) {
    return counts.getOrDefault(kind, 0);
  }
}
