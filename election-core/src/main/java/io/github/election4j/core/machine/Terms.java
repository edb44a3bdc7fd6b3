/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.core.machine.RoleState.Follower;
import io.github.election4j.core.machine.RoleState.Observer;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import java.util.Optional;

/**
 * Compares terms before anything else is considered (Raft 5.1; design, section 3 rule 1, Terms).
 *
 * <p>A member that is stuck at a higher term than the leader's rejoins through its replies to
 * heartbeats, because the leader adopts the term of those replies.
 */
final class Terms {

  private final RaftState state;
  private final StepDown stepDown;

  Terms(RaftState state, StepDown stepDown) {
    this.state = state;
    this.stepDown = stepDown;
  }

  /**
   * Applies the term of a request. Returns false if it is lower than ours; the reply then carries
   * our term, and nothing changes.
   */
  boolean isCurrent(PeerRequest request, boolean disruptive, long nowNanos) {
    // A pre-vote only asks about a later term (thesis 9.6). A vote request that is refused
    // because a leader is alive must not depose it by its term (thesis 4.2.3).
    if (request instanceof PeerRequest.PreVoteRequest || disruptive) {
      return true;
    }
    long term = request.header().term();
    // Safety: Voter adopts the term of a vote request together with the vote, in one write. With
    // two writes a crash could keep the term and lose the vote.
    if (!(request instanceof PeerRequest.VoteRequest)) {
      follow(term, nowNanos);
    }
    return term >= state.term();
  }

  void onReply(PeerReply reply, long nowNanos) {
    long term = reply.header().term();
    if (reply instanceof PeerReply.PreVoteReply) {
      // The next candidacy uses the term. A node that had adopted it could not vote in it.
      state.recordSeenTerm(term);
    } else if (mayPrecedeVoteRequest(reply, nowNanos)) {
      state.recordSeenTerm(term);
      stepDownFor(term, nowNanos);
    } else {
      follow(term, nowNanos);
    }
  }

  /**
   * Whether a reply may come from the successor of this node, ahead of its vote request. This node
   * could not vote in a term that it had adopted, and one of two voters cannot win without the
   * other.
   */
  private boolean mayPrecedeVoteRequest(PeerReply reply, long nowNanos) {
    boolean handsOver =
        state.role() instanceof RoleState.Leader leading
            ? leading.handOver().phase() == HandOverProgress.Phase.RELEASED
            : state.role() instanceof Follower && state.holds().isBackingOff(nowNanos);
    return handsOver
        && reply.header().term() == state.term() + 1
        && reply.header().hints().leader().isEmpty();
  }

  /** Adopts a higher term, and becomes a follower, also as a leader. */
  void follow(long term, long nowNanos) {
    if (term <= state.term()) {
      return;
    }
    stepDownFor(term, nowNanos);
    state.beginTerm(term, Optional.empty());
  }

  private void stepDownFor(long term, long nowNanos) {
    if (!(state.role() instanceof Follower || state.role() instanceof Observer)) {
      stepDown.stepDown(nowNanos, Cause.OVERTAKEN, "another member is in term %d".formatted(term));
    }
  }
}
