/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.core.replicas.explain.Risk;
import io.github.election4j.core.replicas.facts.Contact;
import io.github.election4j.core.replicas.facts.Situation;
import java.util.ArrayList;
import java.util.List;

/** One review of the policy: what it sees, and what its phase has chosen and found. */
final class Review {

  final Situation situation;
  final NodeStatus status;
  final long nowNanos;

  /** The replicas whose wall clocks differ from this replica's. */
  final List<Contact> wrongClocks;

  final List<Decision.Action> actions = new ArrayList<>();
  final List<Risk> risks = new ArrayList<>();

  Review(Situation situation, List<Contact> wrongClocks) {
    this.situation = situation;
    this.wrongClocks = wrongClocks;
    status = situation.status();
    nowNanos = situation.nowNanos();
  }

  void submit(Input input) {
    actions.add(new Decision.Submit(input));
  }
}
