/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.members;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which members or founders vote. Voters are given by their ids. */
public final class VoterChoice {

  private static final int MAX_VOTERS = 5;

  /** A member, or a founder, that can take a vote now. */
  public record Candidate(
      String id, Location location, boolean eligible, boolean leads, boolean votes) {}

  /**
   * Eligible members first. Among equals the leader and the voters stay, so that little changes.
   */
  private static final Comparator<Candidate> RANK =
      Comparator.comparing((Candidate each) -> !each.eligible)
          .thenComparing(each -> !each.leads)
          .thenComparing(each -> !each.votes);

  private VoterChoice() {}

  /** The number of voters among so many members. Four survive no more crashes than three. */
  public static int voterCount(int members) {
    int count = Math.min(MAX_VOTERS, members);
    return Math.max(1, count % 2 == 0 ? count - 1 : count);
  }

  /** Chooses by rank, and among equal ranks by {@link VoterSpread}. */
  public static List<String> choose(List<Candidate> candidates, int count) {
    List<Candidate> ranked = candidates.stream().sorted(RANK).toList();
    if (count >= ranked.size() || count == 0) {
      return ids(ranked.stream().limit(count));
    }
    Candidate last = ranked.get(count - 1);
    List<String> fixed = ids(ranked.stream().filter(each -> RANK.compare(each, last) < 0));
    List<String> equal = ids(ranked.stream().filter(each -> RANK.compare(each, last) == 0));
    return spreadOf(candidates).choose(fixed, equal, count - fixed.size());
  }

  /**
   * Moves one vote between eligible followers, if that improves the spread. With two at once,
   * {@link #choose} could take the first back before the second is made.
   */
  static List<String> withOneMove(List<String> voters, List<Candidate> candidates) {
    return spreadOf(candidates)
        .improve(voters, ids(candidates.stream().filter(each -> each.eligible && !each.leads)))
        .orElse(voters);
  }

  private static VoterSpread spreadOf(List<Candidate> candidates) {
    return new VoterSpread(
        candidates.stream().collect(Collectors.toMap(Candidate::id, Candidate::location)));
  }

  private static List<String> ids(Stream<Candidate> candidates) {
    return candidates.map(Candidate::id).toList();
  }
}
