/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Decides which members vote (design, section 8 rule 2, The leader keeps the members). */
final class VoterChoice {

  private static final int MAX_VOTERS = 5;

  /** A member, or a founder, that can take a vote now. */
  record Candidate(Address address, boolean eligible, boolean leads, boolean votes) {}

  /**
   * Eligible members first. Among equals the leader and the voters stay, so that little changes.
   */
  private static final Comparator<Candidate> RANK =
      Comparator.comparing((Candidate each) -> !each.eligible)
          .thenComparing(each -> !each.leads)
          .thenComparing(each -> !each.votes);

  private VoterChoice() {}

  /** The number of voters among so many members. An even number survives no more than one less. */
  static int voterCount(int members) {
    int count = Math.min(MAX_VOTERS, members);
    return Math.max(1, count % 2 == 0 ? count - 1 : count);
  }

  /** Chooses by rank, and among equal ranks by {@link VoterSpread}. */
  static List<Address> choose(List<Candidate> candidates, int count) {
    List<Candidate> ranked = candidates.stream().sorted(RANK).toList();
    if (count >= ranked.size() || count == 0) {
      return addresses(ranked.stream().limit(count));
    }
    Candidate last = ranked.get(count - 1);
    List<Address> fixed = addresses(ranked.stream().filter(each -> RANK.compare(each, last) < 0));
    List<Address> equal = addresses(ranked.stream().filter(each -> RANK.compare(each, last) == 0));
    return new VoterSpread().choose(fixed, equal, count - fixed.size());
  }

  /**
   * Moves one vote between eligible followers, if that improves the spread. With two at once,
   * {@link #choose} could take the first back before the second is made.
   */
  static List<Address> withOneMove(List<Address> voters, List<Candidate> candidates) {
    return new VoterSpread()
        .improve(
            voters, addresses(candidates.stream().filter(each -> each.eligible && !each.leads)))
        .orElse(voters);
  }

  private static List<Address> addresses(Stream<Candidate> candidates) {
    return candidates.map(Candidate::address).toList();
  }
}
