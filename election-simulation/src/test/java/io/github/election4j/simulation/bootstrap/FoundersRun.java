/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bootstrap;

import io.github.election4j.core.machine.NodeView;
import io.github.election4j.simulation.messages.Messenger.OutgoingCall;
import io.github.election4j.simulation.messages.PlayedCluster;
import io.github.election4j.simulation.messages.SimulatedNode;
import io.github.election4j.wire.Configuration;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/** Founders that start one after another, over a network that delays what it carries. */
abstract class FoundersRun extends PlayedCluster {

  private final Map<SimulatedNode, Configuration> given = new HashMap<>();

  FoundersRun(int size, long latestNanos, SplittableRandom random, boolean exclusive) {
    super(alike(members(size)), latestNanos, random, exclusive);
  }

  @Override
  public final Configuration firstConfiguration(SimulatedNode node) {
    return given.get(node);
  }

  final void start(SimulatedNode node, Configuration founders) {
    given.put(node, founders);
    node.start();
  }

  /** A founder that is not there yet refuses at once. */
  @Override
  public final void unanswered(OutgoingCall call) {
    network().send(call.peer(), call.caller().node().index(), () -> messenger().fail(call));
  }

  /** All effects of a step have been executed. */
  @Override
  public final void shown(int node, NodeView shown, NodeView actual) {
    if (isActive(nodes().get(node))) {
      look(nodes().get(node));
    }
  }

  abstract void look(SimulatedNode node);
}
