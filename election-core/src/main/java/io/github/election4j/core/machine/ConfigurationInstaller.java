/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.core.machine.RoleState.Candidate;
import io.github.election4j.core.machine.RoleState.PreCandidate;
import io.github.election4j.wire.Configuration;

/**
 * Installs a newer configuration that was received from another member (design, section 5).
 *
 * <p>A sole founder that has bootstrapped its cluster a second time returns to the original cluster
 * through {@link #rejoin}. If the founder has always been the only member of its second cluster, a
 * configuration with a higher version counts as newer even if its term is lower, because the
 * founder's term may have overtaken the original cluster's term. The founder then follows a leader
 * only once the original cluster has reached the founder's term.
 */
final class ConfigurationInstaller {

  private final RaftState state;
  private final StepDown stepDown;
  private final Terms terms;
  private final Warnings warnings;

  ConfigurationInstaller(RaftState state, StepDown stepDown, Terms terms, Warnings warnings) {
    this.state = state;
    this.stepDown = stepDown;
    this.terms = terms;
    this.warnings = warnings;
  }

  /**
   * Installs a newer configuration and adopts its term in one write (design, section 5 rule 7,
   * Term). This ends any candidacy, because the votes were requested under the old configuration.
   */
  void install(Configuration newer, long nowNanos) {
    terms.follow(newer.id().term(), nowNanos);
    Invariants.check(
        !(state.role() instanceof RoleState.Leader),
        "configuration %s was written in term %d by somebody other than its leader, which is this"
            + " member",
        newer.id(),
        state.term());
    Configuration before = state.configuration();
    state.durable.configure(newer);
    afterChange(before, nowNanos);
  }

  /**
   * Steps down and installs a newer configuration that this node has received while it is the sole
   * voter. Only the sole voter can write a newer configuration, so this node must have lost its
   * state directory, and other members may have led the cluster since.
   */
  void rejoin(Configuration newer, long nowNanos) {
    stepDown.stepDown(
        nowNanos, Cause.OVERTAKEN, "the cluster has other members than this member has stored");
    install(newer, nowNanos);
  }

  /**
   * Replaces the first configuration, which may be discovered, configured or empty. No leader may
   * have been elected with it yet.
   */
  void replaceFirst(Configuration other, long nowNanos) {
    Configuration before = state.configuration();
    state.durable.replaceFirst(other);
    state.setBootstrap(state.bootstrap().cleared());
    state.forgetLeader();
    afterChange(before, nowNanos);
  }

  /**
   * Discards this replica's configuration and replaces its identity, so that it continues as a new
   * member. The term is kept.
   */
  void leaveCluster(long newIdentity, long nowNanos) {
    stepDown.stepDown(nowNanos, Cause.RESET, "it starts again as a new member");
    Configuration before = state.configuration();
    state.durable.restart(newIdentity);
    state.setBootstrap(BootstrapState.NONE);
    state.forgetLeader();
    state.forgetRelease();
    afterChange(before, nowNanos);
  }

  /**
   * Applies a staged configuration that was still being written when this node stepped down as
   * leader. The configuration cannot be dropped, because a restart would load it from disk.
   */
  void onDurable(long nowNanos) {
    Configuration before = state.configuration();
    if (state.durable.applyStaged()) {
      afterChange(before, nowNanos);
    }
  }

  private void afterChange(Configuration before, long nowNanos) {
    state.onConfigurationChanged(before);
    Configuration newer = state.configuration();
    boolean campaigning = state.role() instanceof PreCandidate || state.role() instanceof Candidate;
    boolean observes = state.role() instanceof RoleState.Observer;
    if (campaigning || observes == state.isVoter()) {
      stepDown.stepDown(
          nowNanos, Cause.RECONFIGURED, "configuration " + newer.id() + " was installed");
    }
    state.emit(new Effect.Announce(Configurations.changed(state.term(), newer)));
    warnOfWipedDisk();
    warnOfTooFewVoters();
  }

  /**
   * Warns if this voter cannot campaign because the configuration has fewer voters than this node's
   * {@code minimumQuorum}. A leader with a lower {@code minimumQuorum} can write such a
   * configuration.
   */
  private void warnOfTooFewVoters() {
    int voters = state.configuration().voterCount();
    int minimum = state.settings.minimumQuorum();
    warnings.warnOrClear(
        state.isVoter() && voters < minimum,
        state.self,
        "too few voters",
        () ->
            "Member '%3$s' cannot become leader: configuration %1$s has %2$d voters, fewer than its minimum quorum of %4$d. Give all members the same minimum-quorum, or restart this one with a lower value."
                .formatted(state.configuration().id(), voters, state.self, minimum));
  }

  /**
   * Warns if this node is listed as a voter, but with the identity of another state directory. The
   * node then has no vote, because it may have lost the record of a vote that it has already cast.
   */
  private void warnOfWipedDisk() {
    warnings.warnOrClear(
        state.configuration().isVoter(state.self) && !state.isVoter() && !state.replica,
        state.self,
        "wiped disk",
        () ->
            "Member '%1$s' has no vote: its %2$s is not the one that the cluster has on record. %3$s"
                .formatted(
                    state.self,
                    state.storage,
                    BootstrapMessages.otherDiskAdvice(state.commands, state.ownEntry())));
  }
}
