/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import io.github.election4j.Role;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import java.util.List;

/**
 * One step of a state machine, whose effects have not been executed yet. The views are those of the
 * machine, which may be ahead of the published view.
 */
public record Step(
    Input input, List<Effect> effects, NodeView before, NodeView after, long nowNanos) {

  boolean led() {
    return before.role() == Role.LEADER;
  }

  boolean leads() {
    return after.role() == Role.LEADER;
  }
}
