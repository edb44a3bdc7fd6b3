/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import io.github.election4j.ElectionHealth;
import io.github.election4j.Role;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A check that is down until the member has joined, so that a rollout waits for it. It then stays
 * up without a leader, or each failover would take all pods out of service.
 */
final class ElectionReadiness {

  private final Election election;
  private final AtomicBoolean hasJoined = new AtomicBoolean();

  ElectionReadiness(Election election) {
    this.election = election;
  }

  boolean isUp() {
    ElectionHealth health = election.health();
    // Only a replica has this gauge. It needs no vote, because the leader picks the voters.
    Long stalled = election.namedCounters().byName().get("replica-stalled");
    if (stalled != null) {
      hasJoined.compareAndSet(false, health.ready() || stalled == 1);
      return hasJoined.get();
    }
    boolean votes =
        health.condition() != ElectionHealth.Condition.JOINING
            && election.status().role() != Role.OBSERVER;
    hasJoined.compareAndSet(false, votes && health.ready());
    return votes && hasJoined.get();
  }
}
