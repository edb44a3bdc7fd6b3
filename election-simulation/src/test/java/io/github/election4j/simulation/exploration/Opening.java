/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.exploration;

import java.util.List;
import java.util.OptionalInt;

/** Where a search begins, so that it need not spend its depth on the way there. */
record Opening(
    int leader,
    List<Integer> followers,
    int late,
    int proposal,
    int restarted,
    boolean stretched,
    boolean caretaker,
    int founders) {

  private static final int NOBODY = -1;

  static final Opening NONE =
      new Opening(NOBODY, List.of(), NOBODY, NOBODY, NOBODY, false, false, NOBODY);

  static Opening elected(int leader, Integer... followers) {
    return new Opening(leader, List.of(followers), NOBODY, NOBODY, NOBODY, false, false, NOBODY);
  }

  Opening withLateAnswersOf(int follower) {
    return new Opening(
        leader, followers, follower, proposal, restarted, stretched, caretaker, founders);
  }

  Opening withMembers(int index) {
    return new Opening(leader, followers, late, index, restarted, stretched, caretaker, founders);
  }

  Opening withRestartOf(int node) {
    return new Opening(leader, followers, late, proposal, node, stretched, caretaker, founders);
  }

  /** The leader asks for the longest promises once it is elected. */
  Opening withLongPromises() {
    return new Opening(leader, followers, late, proposal, restarted, true, caretaker, founders);
  }

  /** The leader is elected while it is not eligible. */
  Opening asCaretaker() {
    return new Opening(leader, followers, late, proposal, restarted, stretched, true, founders);
  }

  /** The leader proposes a list of founders and wins. Its first heartbeats stay on their way. */
  Opening withFounders(int index) {
    return new Opening(leader, followers, late, proposal, restarted, stretched, caretaker, index);
  }

  void play(ClusterState cluster, Transitions transitions, Moves moves) {
    if (leader == NOBODY) {
      return;
    }
    if (founders != NOBODY) {
      moves.take(Action.atNode(Event.FOUNDERS, leader, founders, 0), cluster);
      while (!transitions.isLeader(cluster.node(leader))) {
        moves.take(next(cluster, transitions).orElseThrow(), cluster);
      }
      return;
    }
    if (caretaker) {
      moves.take(Action.atNode(Event.ELIGIBILITY, leader, 0, 0), cluster);
      moves.take(Action.atNode(Event.CARETAKER, leader, 0, 0), cluster);
    }
    playUntilElected(cluster, transitions, moves);
    if (stretched) {
      moves.take(Action.atNode(Event.DELAYS, leader, 1, 0), cluster);
      playUntilElected(cluster, transitions, moves);
    }
    if (proposal != NOBODY) {
      moves.take(Action.atNode(Event.PROPOSAL, leader, proposal, 0), cluster);
      playUntilElected(cluster, transitions, moves);
    }
    if (restarted != NOBODY) {
      moves.take(Action.atNode(Event.CRASH, restarted, 0, 0), cluster);
      moves.take(Action.atNode(Event.START, restarted, 0, 0), cluster);
      if (transitions.isWriting(cluster.node(restarted))) {
        moves.take(Action.atNode(Event.WRITTEN, restarted, 0, 0), cluster);
      }
    }
    cluster.setFaults(0);
  }

  private void playUntilElected(ClusterState cluster, Transitions transitions, Moves moves) {
    OptionalInt next = next(cluster, transitions);
    while (next.isPresent()) {
      moves.take(next.getAsInt(), cluster);
      next = next(cluster, transitions);
    }
  }

  /** Writes first, then messages, timers and time; nothing when the leader is elected. */
  private OptionalInt next(ClusterState cluster, Transitions transitions) {
    for (int node = 0; node < cluster.nodeCount(); node++) {
      if (transitions.isWriting(cluster.node(node))) {
        return OptionalInt.of(Action.atNode(Event.WRITTEN, node, 0, 0));
      }
    }
    for (int i = 0; i < cluster.messageCount(); i++) {
      Message message = transitions.message(cluster.message(i));
      if (message.from() != late) {
        boolean heard = isHeard(message.from()) && isHeard(message.to());
        return OptionalInt.of(Action.withMessage(heard ? Event.DELIVERY : Event.LOSS, i, 0));
      }
    }
    for (int node = 0; node < cluster.nodeCount(); node++) {
      if (isHeard(node) && transitions.isDue(cluster.node(node))) {
        return OptionalInt.of(Action.atNode(Event.TIMER, node, 0, 0));
      }
    }
    if (transitions.isLeader(cluster.node(leader))) {
      return OptionalInt.empty();
    }
    boolean mayFire = transitions.of(cluster.node(leader), Event.TIMER, 0).length > 0;
    return OptionalInt.of(Action.atNode(mayFire ? Event.TIMER : Event.TICK, leader, 0, 0));
  }

  private boolean isHeard(int node) {
    return node == leader || followers.contains(node);
  }
}
