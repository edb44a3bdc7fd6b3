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
 * Compares the term of each message with this node's term, before the message is handled (Raft 5.1;
 * design, section 3 rule 1, Terms).
 *
 * <p>A member whose term is higher than the leader's term refuses the leader's heartbeats. The
 * leader adopts the higher term from those refusals, which lets the member rejoin the cluster.
 */
final class Terms {

  private final RaftState state;
  private final StepDown stepDown;

  Terms(RaftState state, StepDown stepDown) {
    this.state = state;
    this.stepDown = stepDown;
  }

  /**
   * Compares the term of a request with this node's term, and adopts a higher term, with the
   * exceptions noted below. Returns false if the request must be refused because its term is lower.
   * The refusal then carries this node's term, and no state changes.
   */
  boolean isCurrent(PeerRequest request, boolean disruptive, long nowNanos) {
    // Two kinds of request never change the term. A pre-vote only asks about a later term (thesis
    // 9.6). A vote request that is refused because a leader is alive must not depose that leader
    // (thesis 4.2.3).
    if (request instanceof PeerRequest.PreVoteRequest || disruptive) {
      return true;
    }
    long term = request.header().term();
    // Safety: the term of a vote request is not adopted here. Voter stores that term together with
    // the vote in one write, because a crash between two writes could keep the term and lose the
    // vote.
    if (!(request instanceof PeerRequest.VoteRequest)) {
      follow(term, nowNanos);
    }
    return term >= state.term();
  }

  void onReply(PeerReply reply, long nowNanos) {
    long term = reply.header().term();
    if (reply instanceof PeerReply.PreVoteReply) {
      // Remember the term for the next candidacy, but do not adopt it: a node cannot vote in a term
      // that it has already adopted.
      state.recordSeenTerm(term);
    } else if (mayPrecedeVoteRequest(reply, nowNanos)) {
      state.recordSeenTerm(term);
      stepDownFor(term, nowNanos);
    } else {
      follow(term, nowNanos);
    }
  }

  /**
   * Whether a reply with the next term may come from this node's successor in a hand-over, and may
   * have overtaken the successor's vote request. This node must not adopt the term of such a reply,
   * because it could then no longer vote in that term. In a cluster of two voters, the successor
   * cannot win without this node's vote.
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

  /**
   * If {@code term} is higher than this node's term, adopts it. A leader, candidate or
   * pre-candidate steps down first.
   */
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
