/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses voters that are unlikely to fail together (design, section 8 rule 2). The size of a
 * failure domain is unknown, so it makes the smallest range whose loss would cost the majority as
 * wide as it can.
 */
final class VoterSpread {

  private final Map<Address, Location> locations = new HashMap<>();

  /**
   * {@code fixed}, and {@code count} of {@code candidates}. Among equal choices, the first ones.
   */
  List<Address> choose(List<Address> fixed, List<Address> candidates, int count) {
    List<Address> voters = Stream.concat(fixed.stream(), candidates.stream().limit(count)).toList();
    Optional<List<Address>> better = improve(voters, candidates);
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
  Optional<List<Address>> improve(List<Address> voters, List<Address> candidates) {
    Optional<List<Address>> best = Optional.empty();
    int[] lowest = risk(voters);
    for (Address spare : candidates.stream().filter(each -> !voters.contains(each)).toList()) {
      for (Address voter : voters.reversed().stream().filter(candidates::contains).toList()) {
        List<Address> next =
            voters.stream().map(each -> each.equals(voter) ? spare : each).toList();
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
  static int fatalLosses(int voters) {
    return voters - voters / 2;
  }

  /**
   * For each smallest set of voters whose loss is fatal, the length of its common path; longest
   * first.
   */
  private int[] risk(List<Address> voters) {
    List<Location> places =
        voters.stream().map(each -> locations.computeIfAbsent(each, Location::of)).toList();
    return IntStream.range(0, 1 << places.size())
        .filter(set -> Integer.bitCount(set) == fatalLosses(places.size()))
        .mapToObj(set -> commonPath(set, places))
        .sorted(Comparator.reverseOrder())
        .mapToInt(Integer::intValue)
        .toArray();
  }

  /** {@code set} has a bit for each index of {@code places}. A lone voter is a domain anywhere. */
  private static int commonPath(int set, List<Location> places) {
    int first = Integer.numberOfTrailingZeros(set);
    return IntStream.range(first + 1, places.size())
        .filter(index -> (set & (1 << index)) != 0)
        .map(index -> places.get(first).sharedWith(places.get(index)))
        .min()
        .orElse(0);
  }
}
