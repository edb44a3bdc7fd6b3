/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.exploration;

import io.github.election4j.core.machine.NodeView;
import io.github.election4j.simulation.checks.Electorate;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.VoteRecord;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Numbers the states of single nodes, and knows of each what must be known of all nodes together:
 * whether it is the active leader, and which configuration it holds.
 */
final class NodeStates {

  private final int minimumQuorum;
  private final Interner<NodeState> states = new Interner<>();
  private final Interner<HeldConfiguration> configurations = new Interner<>();
  private final List<Integer> configurationOf = new ArrayList<>();
  private final BitSet active = new BitSet();

  NodeStates(int minimumQuorum) {
    this.minimumQuorum = minimumQuorum;
  }

  /** The number of a state that is down, or that was numbered already. */
  int number(NodeState state) {
    int number = states.number(state);
    if (number == configurationOf.size()) {
      HeldConfiguration held = HeldConfiguration.of(state.durable(), minimumQuorum);
      configurationOf.add(configurations.number(held));
    }
    return number;
  }

  int up(NodeState state, NodeView view) {
    int number = number(state);
    active.set(number, view.isActive(Moments.NOW));
    return number;
  }

  NodeState get(int number) {
    return states.value(number);
  }

  boolean isActive(int number) {
    return active.get(number);
  }

  int configurationOf(int number) {
    return configurationOf.get(number);
  }

  HeldConfiguration configuration(int number) {
    return configurations.value(number);
  }

  int size() {
    return states.size();
  }

  record HeldConfiguration(ConfigurationId id, Electorate electorate) {

    static HeldConfiguration of(Optional<VoteRecord> durable, int minimumQuorum) {
      Configuration held = durable.map(VoteRecord::configuration).orElse(Configuration.NONE);
      return new HeldConfiguration(held.id(), Electorate.of(Cast.votersOf(held), minimumQuorum));
    }

    /**
     * Whether it can elect: a quorum of its voters holds no newer configuration, so that they would
     * vote for a candidate with this one (the active configurations of Schultz et al.).
     */
    boolean canElect(HeldConfiguration[] held) {
      int willing = 0;
      for (int node = 0; node < held.length; node++) {
        if (electorate.has(node) && !held[node].id.isNewerThan(id)) {
          willing++;
        }
      }
      return electorate.voters() != 0 && willing >= electorate.quorum();
    }
  }

  /** Gives each distinct value a small number, in the order in which the values are met. */
  static final class Interner<T> {

    private final Map<T, Integer> numbers = new HashMap<>();
    private final List<T> values = new ArrayList<>();

    int number(T value) {
      Integer known = numbers.get(value);
      if (known != null) {
        return known;
      }
      int next = values.size();
      numbers.put(value, next);
      values.add(value);
      return next;
    }

    T value(int number) {
      return values.get(number);
    }

    int size() {
      return values.size();
    }
  }
}
