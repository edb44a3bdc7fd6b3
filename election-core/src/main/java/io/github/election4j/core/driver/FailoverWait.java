/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Cause;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerReply;
import java.util.OptionalLong;

/**
 * Times the wait of a new leader for work that can outlive the previous leader's lease, such as the
 * program of {@code election run}. The wait has no length unless {@link #setNanos} is called.
 *
 * <p>A leader does not wait if its predecessor has released the lease to it, or if a cluster of
 * persistent members has had no leader. A release thus also vouches for all earlier leaders, so
 * {@link GroupDriver} delays this member's own release until the wait is over, even if no task has
 * started.
 */
public final class FailoverWait {

  private volatile long lengthNanos;

  /** When the latest leadership began to wait, or empty if that leadership need not wait. */
  private volatile OptionalLong sinceNanos = OptionalLong.empty();

  /** The latest term in which this member has held the promises for a lease. */
  private long ledTerm = -1;

  /** The latest term for which this member has campaigned at the request of a leader. */
  private long handedTerm = -1;

  private boolean mayHavePredecessor;

  FailoverWait(boolean isReplica) {
    // Replicas form a new cluster when too many of them restart, and cannot know whether the work
    // of the old cluster's leader is still stopping.
    mayHavePredecessor = isReplica;
  }

  public void setNanos(long nanos) {
    lengthNanos = nanos;
  }

  /** Returns how long the latest leadership must still wait. May be called from any thread. */
  public long leftNanos(long nowNanos) {
    OptionalLong since = sinceNanos;
    return since.isEmpty() ? 0 : Math.max(0, lengthNanos - (nowNanos - since.getAsLong()));
  }

  /** Must be called before the driver executes {@code effect}, which may start the tasks. */
  void onEffect(Effect effect, long nowNanos) {
    switch (effect) {
      case Effect.Publish(NodeView view) when view.role() != Role.LEADER ->
          // Each leader rewrites the configuration under its own term.
          mayHavePredecessor |=
              view.cluster().configuration().id().isNewerThan(ConfigurationId.FIRST);
      // The first leader can be active before its configuration has reached any voter.
      case Effect.Respond(long number, PeerReply.VoteReply vote) ->
          mayHavePredecessor |= vote.granted();
      case Effect.Announce told when told.cause() == Cause.HAND_OVER ->
          handedTerm = told.event().term();
      case Effect.Announce told when told.event() instanceof ElectionEvent.LeadershipGained ->
          begin(told.event().term(), nowNanos);
      // An ineligible replica hands over without having gained the leadership.
      case Effect.EndTasks end -> begin(end.term(), nowNanos);
      default -> {}
    }
  }

  private void begin(long term, long nowNanos) {
    // A member that succeeds itself continues its earlier wait. Its own work needs no wait, because
    // a task does not start again, and no lease is released, until the task has returned.
    if (term > ledTerm + 1) {
      boolean waits = mayHavePredecessor && term != handedTerm;
      sinceNanos = waits ? OptionalLong.of(nowNanos) : OptionalLong.empty();
    }
    ledTerm = term;
  }
}
