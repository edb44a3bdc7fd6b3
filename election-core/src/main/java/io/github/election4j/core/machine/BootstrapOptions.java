/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;

/**
 * The options with which a member would bootstrap a cluster if it had no record. A member that has
 * one ignores them, so a cluster can outgrow them unnoticed (design, section 5 rule 12, Bootstrap).
 *
 * <p>A member warns while its list has a quorum that includes the member, but that contains no
 * majority of the current voters. Another founder counts as a voter only at its listed address.
 * With discovered founders, a member warns while their number is less than a majority of the
 * current voters. The member cannot foresee discovered founders that are not voters, so the absence
 * of this warning proves nothing.
 */
public sealed interface BootstrapOptions {

  /**
   * Whether these options allow a bootstrap in which no majority of the voters of {@code current}
   * takes part. False for a configuration without voters, which shows no cluster.
   */
  boolean allowMinorityBootstrap(Configuration current);

  /**
   * Whether the replacement of a founder under its own id passes through {@code current}. The
   * voters outside a bootstrap are then no majority either, so two leaders cannot be elected.
   */
  boolean mayBeReplacingFounder(Configuration current);

  /**
   * A given list of founders, of which a quorum bootstraps if the others are silent.
   *
   * @param self the id of the member that has this list
   */
  record Listed(String self, Configuration founders, int minimumQuorum)
      implements BootstrapOptions {

    @Override
    public boolean allowMinorityBootstrap(Configuration current) {
      int quorum = Quorum.size(founders, minimumQuorum);
      if (current.voterCount() == 0 || !founders.isVoter(self) || quorum > founders.voterCount()) {
        return false;
      }
      // The quorum with the fewest current voters: this member, then founders that do not vote.
      int own = current.isVoter(self) ? 1 : 0;
      int othersNotVoting = founders.voterCount() - 1 - (foundersVotingIn(current) - own);
      int fewestVoters = own + Math.max(0, quorum - 1 - othersNotVoting);
      return fewestVoters < current.quorum();
    }

    @Override
    public boolean mayBeReplacingFounder(Configuration current) {
      return current.voterCount() == founders.voterCount() - 1
          && foundersVotingIn(current) == current.voterCount();
    }

    private int foundersVotingIn(Configuration current) {
      return (int) founders.members().stream().filter(each -> votesIn(current, each)).count();
    }

    /** A founder that has moved does not count: another process can run at its listed address. */
    private boolean votesIn(Configuration current, ConfigurationMember founder) {
      return founder.voter()
          && current
              .member(founder.id())
              .filter(ConfigurationMember::voter)
              .filter(voter -> voter.id().equals(self) || voter.isAt(founder.address()))
              .isPresent();
    }
  }

  /**
   * A number of founders to discover, all of which must take part (design, section 5 rule 16,
   * Founders that find each other). They are assumed to be voters: no number protects against a
   * name that shows only other processes.
   */
  record Discovered(int count) implements BootstrapOptions {

    @Override
    public boolean allowMinorityBootstrap(Configuration current) {
      return count < current.quorum();
    }

    @Override
    public boolean mayBeReplacingFounder(Configuration current) {
      return false;
    }
  }
}
