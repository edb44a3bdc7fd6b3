/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.core.machine.RoleState.Candidate;
import io.github.election4j.core.machine.RoleState.PreCandidate;
import io.github.election4j.wire.Configuration;

/**
 * Puts a newer configuration of another member in force (design, section 5).
 *
 * <p>A sole founder that has bootstrapped its cluster a second time returns to the first cluster by
 * {@link #rejoin}. If the founder was always alone, a configuration with a higher version counts as
 * newer even if its term is lower, because the founder's own terms may have overtaken the
 * cluster's. The founder then follows only once the cluster has reached the founder's term.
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
   * Installs a newer configuration and its term in one write (design, section 5 rule 7, Term). This
   * ends a candidacy, because its votes belong to the old configuration.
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
   * Rejoins the cluster as a sole voter that is shown a newer configuration. Only the sole voter
   * could have written one, so its state directory was lost, and others may have led since.
   */
  void rejoin(Configuration newer, long nowNanos) {
    stepDown.stepDown(
        nowNanos, Cause.OVERTAKEN, "the cluster has other members than this member has stored");
    install(newer, nowNanos);
  }

  /** Replaces a discovered, given or empty first configuration with which no leader was elected. */
  void replaceFirst(Configuration other, long nowNanos) {
    Configuration before = state.configuration();
    state.durable.replaceFirst(other);
    state.setBootstrap(state.bootstrap().cleared());
    state.forgetLeader();
    afterChange(before, nowNanos);
  }

  /** Drops the configuration of a replica together with its identity. The term stays. */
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
   * Puts in force a configuration whose write was in flight when this node stepped down as leader.
   * A restart would find it, so it cannot be dropped.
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
   * Warns if this voter can never campaign, which a leader with a lower minimum quorum can cause.
   */
  private void warnOfTooFewVoters() {
    int voters = state.configuration().voterCount();
    int minimum = state.settings.minimumQuorum();
    warnings.warnOrClear(
        state.isVoter() && voters < minimum,
        state.self,
        "too few voters",
        () ->
            "Member '%3$s' cannot become leader: configuration %1$s has %2$d voters, fewer than its minimum quorum of %4$d. Give all members the same minimumQuorum, or restart this one with a lower value."
                .formatted(state.configuration().id(), voters, state.self, minimum));
  }

  /** A member with a new state directory may have voted and forgotten it. */
  private void warnOfWipedDisk() {
    warnings.warnOrClear(
        state.configuration().isVoter(state.self) && !state.isVoter() && !state.replica,
        state.self,
        "wiped disk",
        () ->
            "Member '%1$s' has no vote: its %2$s is not the one that the cluster has on record. Attach the original disk (never a backup), or run 'election members replace %1$s %1$s=HOST:PORT'"
                .formatted(state.self, state.storage));
  }
}
