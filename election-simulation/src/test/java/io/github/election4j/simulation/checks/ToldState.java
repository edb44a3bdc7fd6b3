/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.wire.Configuration;
import java.util.List;
import java.util.Optional;

/**
 * Checks {@link Invariant#EVENTS_TELL_THE_STATE}: what a listener of one process knows from the
 * events alone. Events may wait for the disk, so nothing is compared during a write.
 */
public final class ToldState {

  private final String id;
  private boolean writing;
  private Role role = Role.FOLLOWER;
  private Optional<Leader> leader = Optional.empty();
  private List<Member> members = List.of();

  /** The configuration that is known to have {@link #members}, which saves most comparisons. */
  private Optional<Configuration> compared = Optional.empty();

  public ToldState(String id) {
    this.id = id;
  }

  public void stepped(Step step) {
    if (step.input() instanceof Input.Started) {
      members = Configurations.of(step.before().cluster().configuration());
    }
    writing &= !(step.input() instanceof Input.RecordDurable);
    for (Effect effect : step.effects()) {
      writing |= effect instanceof Effect.Persist;
      if (effect instanceof Effect.Announce announce) {
        onEvent(announce.event());
      }
    }
    if (!writing && !step.after().isEnded()) {
      compareWith(step.after());
    }
  }

  private void onEvent(ElectionEvent event) {
    switch (event) {
      case ElectionEvent.Started started -> role = started.role();
      case ElectionEvent.RoleChanged changed -> {
        requireEqual(role, changed.from());
        role = changed.to();
      }
      case ElectionEvent.LeaderElected elected -> leader = elected.leader();
      case ElectionEvent.MembersChanged changed -> {
        members = changed.members();
        compared = Optional.empty();
      }
      default -> {}
    }
  }

  private void compareWith(NodeView view) {
    requireEqual(role, view.role());
    requireEqual(leader, view.leader());
    Optional<Configuration> configuration = Optional.of(view.cluster().configuration());
    if (!compared.equals(configuration)) {
      requireEqual(members, Configurations.of(configuration.get()));
      compared = configuration;
    }
  }

  private void requireEqual(Object told, Object actual) {
    if (!told.equals(actual)) {
      throw new Violation(
          Invariant.EVENTS_TELL_THE_STATE,
          "%s has told %s, but has %s".formatted(id, told, actual));
    }
  }
}
