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
 * Replaces the member list of a cluster that has lost its majority, by building a new vote record
 * for each surviving member (design, section 5 rule 15, Recovery).
 *
 * <p>All survivors must be in the same {@link Era}. A member from another era must join the cluster
 * again. If a survivor's record contains impossible values, the operator supplies the era and the
 * longest lease.
 */
public final class Recovery {

  /**
   * The lowest version of a recovered configuration. It is higher than the first version, so that
   * the recovered cluster does not bootstrap again.
   */
  private static final int BOOTSTRAPPED_VERSION = 2;

  /** The last era in which elections are possible. */
  public static final int LAST_ERA = Era.LAST;

  /**
   * The incarnation in a record that replaces an invalid record. Counting can start over, because
   * all peers that remembered a higher incarnation have been stopped.
   */
  private static final long FIRST_INCARNATION = 1;

  private Recovery() {}

  /**
   * Returns the new vote record of a survivor. At its next start, the survivor assumes that it
   * still owes the lost cluster a promise of at least {@code longestLeaseNanos}.
   *
   * <p>The witnesses in {@code members} may come from {@code old}, and then differ between
   * survivors. So a configuration with a witness has a version above that of {@code old}, and the
   * survivors adopt the one with the highest version. With equal ids, each survivor could take the
   * other for the witness.
   */
  public static VoteRecord recovered(VoteRecord old, List<Member> members, long longestLeaseNanos) {
    int era = eraAfter(old).orElseThrow();
    boolean hasWitness = members.stream().anyMatch(member -> member.priority() == 0);
    long oldVersion = hasWitness ? old.configuration().id().version() : 0;
    return new VoteRecord(
        new Ballot(Era.firstTerm(era), Optional.empty()),
        configuration(era, oldVersion, originOf(old, members), members),
        Math.max(old.longestPromiseNanos(), longestLeaseNanos),
        old.incarnation(),
        old.identity());
  }

  public static OptionalInt eraAfter(VoteRecord old) {
    int next = Era.of(old.ballot().term()) + 1;
    return next <= Era.LAST ? OptionalInt.of(next) : OptionalInt.empty();
  }

  /**
   * Returns the new vote record of a survivor whose old record contains impossible values. Only the
   * identity is copied from the old record.
   */
  public static VoteRecord recoveredFromInvalid(
      VoteRecord old, List<Member> members, long longestLeaseNanos, int era) {
    return new VoteRecord(
        new Ballot(Era.firstTerm(era), Optional.empty()),
        configuration(era, 0, Configurations.bootstrap(members).origin(), members),
        longestLeaseNanos,
        FIRST_INCARNATION,
        old.identity());
  }

  private static Configuration configuration(
      int era, long above, long origin, List<Member> members) {
    return new Configuration(
        new ConfigurationId(Era.firstTerm(era), above + BOOTSTRAPPED_VERSION),
        origin,
        members.stream().map(Configurations::newcomer).toList());
  }

  /**
   * Returns the origin of the old configuration. If that origin is unknown, returns the origin that
   * a bootstrap with {@code members} would produce.
   */
  private static long originOf(VoteRecord old, List<Member> members) {
    long origin = old.configuration().origin();
    return origin == Configuration.UNKNOWN_ORIGIN
        ? Configurations.bootstrap(members).origin()
        : origin;
  }
}
