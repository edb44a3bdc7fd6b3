/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Member;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.VoteRecord;
import io.github.election4j.wire.VoteRecord.Ballot;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Gives new members to a cluster that has lost its majority (design, section 5 rule 15, Recovery).
 *
 * <p>A member of another era than the survivors must join again. If a record has impossible values,
 * the operator supplies the era and the longest lease.
 */
public final class Recovery {

  /** A version after the first, so that the recovered cluster does not bootstrap again. */
  private static final int BOOTSTRAPPED_VERSION = 2;

  /** The last era with elections. */
  public static final int LAST_ERA = Era.LAST;

  /** The incarnation can start over, because the peers that remember a later one have stopped. */
  private static final long FIRST_INCARNATION = 1;

  private Recovery() {}

  /**
   * The new record of a survivor. Survivors with the same new members get the same configuration.
   * After the next start a promise of the lost cluster counts as outstanding.
   */
  public static VoteRecord recovered(VoteRecord old, List<Member> members, long longestLeaseNanos) {
    int era = eraAfter(old).orElseThrow();
    return new VoteRecord(
        new Ballot(Era.firstTerm(era), Optional.empty()),
        configuration(era, originOf(old, members), members),
        Math.max(old.longestPromiseNanos(), longestLeaseNanos),
        old.incarnation(),
        old.identity());
  }

  public static OptionalInt eraAfter(VoteRecord old) {
    int next = Era.of(old.ballot().term()) + 1;
    return next <= Era.LAST ? OptionalInt.of(next) : OptionalInt.empty();
  }

  /**
   * The new record of a survivor with impossible values in its old one. Only its identity is kept.
   */
  public static VoteRecord recoveredFromInvalid(
      VoteRecord old, List<Member> members, long longestLeaseNanos, int era) {
    return new VoteRecord(
        new Ballot(Era.firstTerm(era), Optional.empty()),
        configuration(era, Configurations.bootstrap(members).origin(), members),
        longestLeaseNanos,
        FIRST_INCARNATION,
        old.identity());
  }

  private static Configuration configuration(int era, long origin, List<Member> members) {
    return new Configuration(
        new ConfigurationId(Era.firstTerm(era), BOOTSTRAPPED_VERSION),
        origin,
        members.stream().map(Configurations::newcomer).toList());
  }

  /** A cluster of unknown origin is bootstrapped anew. */
  private static long originOf(VoteRecord old, List<Member> members) {
    long origin = old.configuration().origin();
    return origin == Configuration.UNKNOWN_ORIGIN
        ? Configurations.bootstrap(members).origin()
        : origin;
  }
}
