/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeStatus;
import java.util.ArrayList;
import java.util.List;

/** One {@link ReplicaPolicy#review}: what it sees, and the actions that its parts have chosen. */
final class Review {

  final NodeStatus status;
  final long nowNanos;
  private final List<Decision.Action> actions = new ArrayList<>();

  Review(NodeStatus status, long nowNanos) {
    this.status = status;
    this.nowNanos = nowNanos;
  }

  void add(Decision.Action action) {
    actions.add(action);
  }

  void submit(Input input) {
    add(new Decision.Submit(input));
  }

  List<Decision.Action> actions() {
    return List.copyOf(actions);
  }
}
