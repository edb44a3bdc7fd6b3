/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.facts;

import io.github.election4j.core.machine.NodeStatus;

/** What a replica remembers about itself in all of its phases. */
public final class ReplicaState {

  private final Since<Boolean> started = new Since<>();
  private final Since<Long> identity = new Since<>();
  private final Since<String> leader = new Since<>();
  private final Since<Boolean> observedLeaving = new Since<>();
  private boolean leaving;

  /** Whether the identity, and the leader or its term, differ from the previous status. */
  public record Changes(boolean identity, boolean leader) {}

  public Changes observe(NodeStatus status, long nowNanos) {
    started.update(true, nowNanos);
    observedLeaving.update(leaving, nowNanos);
    return new Changes(
        identity.update(status.sender().identity(), nowNanos),
        leader.update(
            status.leader().map(each -> each.id() + " " + each.term()).orElse(""), nowNanos));
  }

  public void leave() {
    leaving = true;
  }

  /** Whether the member's close has begun. */
  public boolean isLeaving() {
    return leaving;
  }

  public boolean isLeavingFor(long nanos, long nowNanos) {
    return leaving && nowNanos - observedLeaving.nanos() >= nanos;
  }

  public long startedNanos() {
    return started.nanos();
  }

  public long identitySinceNanos() {
    return identity.nanos();
  }

  /** When the leader that this replica hears, or its term, has last changed. */
  public long leaderSinceNanos() {
    return leader.nanos();
  }
}
