/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;

/**
 * The options with which a member would bootstrap a cluster if it had no vote record. A member with
 * a vote record ignores these options, so they can become outdated unnoticed as the cluster grows
 * (design, section 5 rule 12, Bootstrap). A member therefore warns while its options would allow a
 * second cluster:
 *
 * <ul>
 *   <li>With listed founders, the member warns if enough of them for a bootstrap, including this
 *       member, contain no majority of the current voters. Another founder counts as a current
 *       voter only if it still has its listed address.
 *   <li>With discovered founders, the member warns if their number is less than a majority of the
 *       current voters. A lookup may also return processes that are not voters, which the member
 *       cannot foresee. So the absence of this warning does not rule out a second cluster.
 * </ul>
 */
public sealed interface BootstrapOptions {

  /**
   * Whether these options allow a bootstrap in which no majority of the voters of {@code current}
   * takes part. Returns false if {@code current} has no voters, because no cluster is known then.
   */
  boolean allowMinorityBootstrap(Configuration current);

  /**
   * Whether {@code current} may be the intermediate configuration in which a founder has been
   * removed in order to be added again under the same id. In that configuration, the voters that
   * take no part in a second bootstrap are not a majority either, so two leaders cannot be elected.
   */
  boolean mayBeReplacingFounder(Configuration current);

  /**
   * A configured list of founders.
   *
   * @param self the id of the member that has this list
   * @param needed how many voters of the list bootstrap a cluster if the others do not reply
   */
  record Listed(String self, Configuration founders, int needed) implements BootstrapOptions {

    @Override
    public boolean allowMinorityBootstrap(Configuration current) {
      int quorum = Quorum.size(founders, needed);
      if (current.voterCount() == 0 || !founders.isVoter(self) || quorum > founders.voterCount()) {
        return false;
      }
      // Count the current voters in the bootstrap quorum that has the fewest of them. That quorum
      // consists of this member and as many founders as possible that are no longer voters.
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

    /**
     * Whether {@code founder} is still a voter in {@code current}. A peer that has changed its
     * address does not count, because another process could run at its listed address.
     */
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
   * The number of founders to discover, all of which must take part in the bootstrap (design,
   * section 5 rule 16, Founders that find each other). The discovered processes are assumed to be
   * current voters, because no {@code count} is safe if the DNS name resolves only to other
   * processes.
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
