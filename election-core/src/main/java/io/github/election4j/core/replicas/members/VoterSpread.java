/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.members;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses voters that are unlikely to fail together. The size of a failure domain is unknown. So it
 * looks at each set of voters whose loss would cost the majority, such as three of five, and keeps
 * the members of each set as far apart as it can.
 */
final class VoterSpread {

  private final Map<String, Location> locations;

  /** {@code locations} has the id of each voter and candidate. */
  VoterSpread(Map<String, Location> locations) {
    this.locations = locations;
  }

  /**
   * {@code fixed}, and {@code count} of {@code candidates}. Among equal choices, the first ones.
   */
  List<String> choose(List<String> fixed, List<String> candidates, int count) {
    List<String> voters = Stream.concat(fixed.stream(), candidates.stream().limit(count)).toList();
    Optional<List<String>> better = improve(voters, candidates);
    while (better.isPresent()) {
      voters = better.get();
      better = improve(voters, candidates);
    }
    return voters;
  }

  /**
   * The best exchange of one voter for a member without a vote, both among {@code candidates}.
   * Empty unless it lowers the risk, so repeated exchanges end.
   */
  Optional<List<String>> improve(List<String> voters, List<String> candidates) {
    Optional<List<String>> best = Optional.empty();
    int[] lowest = risk(voters);
    for (String spare : candidates.stream().filter(each -> !voters.contains(each)).toList()) {
      for (String voter : voters.reversed().stream().filter(candidates::contains).toList()) {
        List<String> next = voters.stream().map(each -> each.equals(voter) ? spare : each).toList();
        int[] risk = risk(next);
        if (Arrays.compare(risk, lowest) < 0) {
          lowest = risk;
          best = Optional.of(next);
        }
      }
    }
    return best;
  }

  /** The fewest of so many voters whose loss leaves no majority. */
  private static int fatalLosses(int voters) {
    return voters - voters / 2;
  }

  /** For each smallest set of voters whose loss is fatal, its closeness; the closest set first. */
  private int[] risk(List<String> voters) {
    List<Location> places =
        voters.stream().map(each -> Objects.requireNonNull(locations.get(each))).toList();
    return IntStream.range(0, 1 << places.size())
        .filter(set -> Integer.bitCount(set) == fatalLosses(places.size()))
        .mapToObj(set -> closeness(set, places))
        .sorted(Comparator.reverseOrder())
        .mapToInt(Integer::intValue)
        .toArray();
  }

  /**
   * {@code set} has a bit for each index of {@code places}. A set of one voter is equally risky
   * everywhere.
   */
  private static int closeness(int set, List<Location> places) {
    return Integer.bitCount(set) == 1
        ? 0
        : Location.closeness(
            IntStream.range(0, places.size())
                .filter(index -> (set & (1 << index)) != 0)
                .mapToObj(places::get)
                .toList());
  }
}
