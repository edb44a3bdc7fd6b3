/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.exploration;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.exploration.Action.DeadProcess;
import io.github.election4j.simulation.exploration.ExplorationPlan.Faults;
import io.github.election4j.simulation.exploration.NodeStates.HeldConfiguration;

/** Everything that may happen next in a state of the cluster, and what comes of it. */
final class Moves {

  private static final int NO_MESSAGE = -1;

  private final ExplorationPlan plan;
  private final Transitions transitions;
  private final ClusterRules rules;
  private final FaultCount faults;
  private final Visitor visitor;
  private final int[] ticked;
  private ClusterState state;
  private long weight;
  private long weightOfMessages;
  private int action;

  /** Told of each action that is possible, and of the state that it leads to. */
  interface Visitor {
    void meet(int action, long fingerprint);
  }

  Moves(ExplorationPlan plan, Transitions transitions, Visitor visitor) {
    this.plan = plan;
    this.transitions = transitions;
    this.rules = new ClusterRules(plan, transitions);
    this.faults = new FaultCount(plan.bounds().faults());
    this.visitor = visitor;
    this.ticked = new int[plan.cast().size()];
    this.state = new ClusterState(plan.cast().size());
  }

  /** The action that was under way last: the one to blame for a violation. */
  int action() {
    return action;
  }

  /** Tells the visitor of all actions that are possible in a state, none of which is taken. */
  void expand(ClusterState from) {
    state = from;
    weight = from.fingerprint();
    for (int i = 0; i < state.messageCount(); i++) {
      expandMessage(i);
    }
    if (plan.time().common()) {
      expandTick();
    }
    for (int node = 0; node < state.nodeCount(); node++) {
      expandNode(node);
    }
  }

  // ---- the network

  private void expandMessage(int index) {
    int message = state.message(index);
    int to = transitions.message(message).to();
    action = Action.withMessage(Event.DELIVERY, index, 0);
    Outcome[] outcomes = transitions.of(state.node(to), Event.DELIVERY, message);
    for (int i = 0; i < outcomes.length; i++) {
      action = Action.withMessage(Event.DELIVERY, index, i);
      consider(to, outcomes[i], index);
    }
    for (int i = 0; i < outcomes.length; i++) {
      action = Action.withMessage(Event.DUPLICATION, index, i);
      consider(to, outcomes[i], NO_MESSAGE);
    }
    int asking = transitions.message(message).asking();
    action = Action.withMessage(Event.LOSS, index, 0);
    Outcome[] losses = transitions.of(state.node(asking), Event.LOSS, message);
    for (int i = 0; i < losses.length; i++) {
      action = Action.withMessage(Event.LOSS, index, i);
      consider(asking, losses[i], index);
    }
  }

  // ---- nodes

  private void expandNode(int node) {
    for (Event event : plan.events()) {
      happens(event, node, 0);
    }
    if (plan.events().contains(Event.ELIGIBILITY) && plan.events().contains(Event.START)) {
      happens(Event.START, node, 1);
    }
    for (int i = 0; i < plan.cast().founders().size(); i++) {
      happens(Event.FOUNDERS, node, i);
    }
    for (int i = 0; i < plan.behaviour().proposals().size(); i++) {
      happens(Event.PROPOSAL, node, i);
    }
    if (plan.cast().stretches(node)) {
      happens(Event.DELAYS, node, 0);
      happens(Event.DELAYS, node, 1);
    }
    for (int dead = 0; dead < state.nodeCount(); dead++) {
      if (dead != node) {
        expandProofs(node, dead);
      }
    }
  }

  /** Of the dead alone, however long they have been: the node may run again, and lead. */
  private void expandProofs(int node, int dead) {
    long last = Math.min(transitions.lastEnded(state.node(dead)), DeadProcess.MOST_STARTS);
    for (int start = 1; start <= last; start++) {
      happens(Event.PROOF, node, DeadProcess.argument(dead, start));
    }
  }

  private void happens(Event event, int node, int argument) {
    action = Action.atNode(event, node, argument, 0);
    Outcome[] outcomes = transitions.of(state.node(node), event, argument);
    for (int i = 0; i < outcomes.length; i++) {
      action = Action.atNode(event, node, argument, i);
      consider(node, outcomes[i], NO_MESSAGE);
    }
  }

  /** All clocks advance together. */
  private void expandTick() {
    action = Action.atNode(Event.TICK, 0, 0, 0);
    long fingerprint = weight;
    for (int node = 0; node < ticked.length; node++) {
      ticked[node] = ticked(state.node(node));
      fingerprint -= ClusterState.weightOfNode(state.node(node));
      fingerprint += ClusterState.weightOfNode(ticked[node]);
    }
    rules.check(ticked);
    visitor.meet(action, fingerprint);
  }

  private int ticked(int nodeState) {
    return transitions.isUp(nodeState)
        ? transitions.of(nodeState, Event.TICK, 0)[0].state()
        : nodeState;
  }

  // ---- successors

  /** Judges the successor and takes its fingerprint, without making it. */
  private void consider(int node, Outcome outcome, int without) {
    if (!faults.allows(action, state.faults())) {
      return;
    }
    if (!sends(outcome, without)) {
      return;
    }
    long history = outcome.addFactsTo(state.history());
    rules.check(state, node, outcome.state());
    long fingerprint = weight + weightOfMessages;
    int faultCount = FaultCount.after(action, state.faults());
    if (faultCount != state.faults()) {
      fingerprint -= ClusterState.weightOfFaults(state.faults());
      fingerprint += ClusterState.weightOfFaults(faultCount);
    }
    if (outcome.state() != state.node(node)) {
      fingerprint -= ClusterState.weightOfNode(state.node(node));
      fingerprint += ClusterState.weightOfNode(outcome.state());
    }
    if (history != state.history()) {
      fingerprint -= ClusterState.weightOfHistory(state.history());
      fingerprint += ClusterState.weightOfHistory(history);
    }
    visitor.meet(action, fingerprint);
  }

  /** Weighs what comes to the network and leaves it; false if there is no room. */
  private boolean sends(Outcome outcome, int without) {
    int leaving = without < 0 ? NO_MESSAGE : state.message(without);
    int messages = state.messageCount() - (without < 0 ? 0 : 1);
    weightOfMessages = without < 0 ? 0 : -ClusterState.weightOfMessage(leaving);
    for (int i = 0; i < outcome.messageCount(); i++) {
      int message = outcome.message(i);
      if (message == leaving || !state.isOnItsWay(message)) {
        weightOfMessages += ClusterState.weightOfMessage(message);
        messages++;
      }
    }
    return messages <= plan.bounds().messages();
  }

  void take(int taken, ClusterState cluster) {
    Event event = Action.event(taken);
    cluster.setFaults(FaultCount.after(taken, cluster.faults()));
    switch (event) {
      case TICK -> {
        for (int node = 0; node < cluster.nodeCount(); node++) {
          cluster.setNode(node, ticked(cluster.node(node)));
        }
      }
      case DELIVERY, DUPLICATION, LOSS -> takeMessage(taken, cluster);
      case TIMER,
          CRASH,
          START,
          RESIGN,
          TASKS_END,
          PROPOSAL,
          WRITTEN,
          PROOF,
          DELAYS,
          ELIGIBILITY,
          FOUNDERS,
          RESTART,
          CARETAKER -> {
        int node = Action.node(taken);
        takeOutcome(
            cluster,
            node,
            transitions.of(cluster.node(node), event, Action.argument(taken)),
            Action.outcome(taken));
      }
    }
  }

  private void takeMessage(int taken, ClusterState cluster) {
    int number = cluster.message(Action.message(taken));
    Message message = transitions.message(number);
    Event event = Action.event(taken);
    if (event != Event.DUPLICATION) {
      cluster.removeMessage(Action.message(taken));
    }
    int node = event == Event.LOSS ? message.asking() : message.to();
    takeOutcome(
        cluster, node, transitions.of(cluster.node(node), event, number), Action.outcome(taken));
  }

  private static void takeOutcome(ClusterState cluster, int node, Outcome[] outcomes, int index) {
    Outcome outcome = outcomes[index];
    cluster.setNode(node, outcome.state());
    cluster.setHistory(outcome.addFactsTo(cluster.history()));
    outcome.sendTo(cluster);
  }

  /**
   * What must hold of all nodes together in each state; what concerns one node is checked where its
   * steps are made, and what concerns the past in {@link History}.
   */
  static final class ClusterRules {

    private final Transitions transitions;
    private final boolean exclusive;
    private final boolean changing;
    private final HeldConfiguration[] held;

    ClusterRules(ExplorationPlan plan, Transitions transitions) {
      this.transitions = transitions;
      this.exclusive = plan.time().common();
      this.changing = !plan.behaviour().proposals().isEmpty();
      this.held = new HeldConfiguration[plan.cast().size()];
    }

    void check(ClusterState cluster, int changed, int newState) {
      if (exclusive && transitions.isActive(newState)) {
        for (int node = 0; node < cluster.nodeCount(); node++) {
          if (node != changed && transitions.isActive(cluster.node(node))) {
            throw twoActive(node, changed);
          }
        }
      }
      if (changing
          && transitions.configurationOf(newState)
              != transitions.configurationOf(cluster.node(changed))) {
        checkConfigurations(cluster, changed, newState);
      }
    }

    /** Checks that those who can elect cannot do so without each other. */
    private void checkConfigurations(ClusterState cluster, int changed, int newState) {
      for (int node = 0; node < held.length; node++) {
        held[node] = transitions.held(node == changed ? newState : cluster.node(node));
      }
      for (HeldConfiguration one : held) {
        for (HeldConfiguration other : held) {
          if (!one.electorate().overlaps(other.electorate())
              && one.canElect(held)
              && other.canElect(held)) {
            throw new Violation(
                Invariant.CONFIGURATIONS_OVERLAP, "both %s and %s can elect".formatted(one, other));
          }
        }
      }
    }

    void check(int[] nodes) {
      int active = -1;
      for (int node = 0; node < nodes.length; node++) {
        if (exclusive && transitions.isActive(nodes[node])) {
          if (active >= 0) {
            throw twoActive(active, node);
          }
          active = node;
        }
      }
    }

    private static Violation twoActive(int one, int other) {
      return new Violation(
          Invariant.ONE_ACTIVE_LEADER,
          "%s and %s are active".formatted(Cast.id(one), Cast.id(other)));
    }
  }

  /** Counts the faults of each kind, four bits each, in one number. */
  static final class FaultCount {

    private static final int BITS = 4;
    private static final int MOST = (1 << BITS) - 1;

    private final Faults allowed;

    FaultCount(Faults allowed) {
      this.allowed = allowed;
    }

    boolean allows(int action, int count) {
      int next = after(action, count);
      return (next & MOST) <= allowed.duplicates()
          && ((next >>> BITS) & MOST) <= allowed.losses()
          && (next >>> (2 * BITS)) <= allowed.crashes();
    }

    static int after(int action, int count) {
      return switch (Action.event(action)) {
        case DUPLICATION -> count + 1;
        case LOSS -> count + (1 << BITS);
        case CRASH, RESTART -> count + (1 << (2 * BITS));
        case DELIVERY,
            WRITTEN,
            TICK,
            TIMER,
            START,
            RESIGN,
            TASKS_END,
            PROPOSAL,
            PROOF,
            DELAYS,
            ELIGIBILITY,
            FOUNDERS,
            CARETAKER ->
            count;
      };
    }
  }
}
