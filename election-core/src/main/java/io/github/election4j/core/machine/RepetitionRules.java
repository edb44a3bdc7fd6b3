/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.core.machine.RoleState.Leader;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;

/**
 * Decides what a transport may repeat between two steps (design, section 4 rule 16, Repetition).
 * The driver asks within a step of the same machine, and no method changes anything.
 *
 * <p>The other parts of that rule are {@link Effect.StopRepeating}, by which a leader ends its
 * repetitions, and {@link LeaseRenewal}, which counts their confirmations.
 *
 * <p>Only a heartbeat that asks for the wanted length of promise is repeated. Another member's
 * pre-vote ends a repeated reply only if it brings a newer configuration, or if the cluster is
 * bootstrapping.
 */
public final class RepetitionRules {

  private final RaftState state;
  private final LeaderDuties duties;
  private final Reconfiguration reconfiguration;
  private final HandOver handOver;
  private final BootstrapRules bootstrap;

  RepetitionRules(
      RaftState state,
      LeaderDuties duties,
      Reconfiguration reconfiguration,
      HandOver handOver,
      BootstrapRules bootstrap) {
    this.state = state;
    this.duties = duties;
    this.reconfiguration = reconfiguration;
    this.handOver = handOver;
    this.bootstrap = bootstrap;
  }

  /** Whether this leader's next request to a peer would say the same as this one. */
  public boolean mayRepeat(String peer, PeerRequest request) {
    return state.role() instanceof Leader leading
        && request instanceof Heartbeat heartbeat
        && heartbeat.configuration().isEmpty()
        && heartbeat.promiseNanos() == duties.targetNanos(peer)
        && heartbeat.configurationId().equals(state.configuration().id())
        && duties.isRepeatable(leading, peer);
  }

  /**
   * Whether confirmations of a repeated request may renew the lease. This leader must have accepted
   * the reply: that of a peer with a wiped disk or an earlier incarnation promises nothing, however
   * often it is repeated.
   */
  public boolean countsConfirmations(String peer, PeerRequest request) {
    return mayRepeat(peer, request)
        && state.role() instanceof Leader leading
        && leading.progress().hasAcked(request.header().round(), peer);
  }

  /**
   * Whether a reply of the latest step may be repeated. It must be a promise that answers the input
   * of that step: a reply that has waited for the disk may be outdated by later inputs. No write
   * may be under way either, whose end could change the configuration that the reply confirms.
   */
  public boolean mayRepeatReply(Input input, Effect.Respond respond) {
    return input instanceof Input.RequestReceived received
        && received.number() == respond.number()
        && respond.reply() instanceof PeerReply.HeartbeatReply reply
        && reply.granted()
        && !state.durable.isWriting();
  }

  /**
   * Whether a follower must end its repeated reply before this input. Safety: it must unless the
   * input is known to leave the reply unchanged, which holds only for {@link Input.PromiseWanted}
   * and for certain pre-votes of members other than the leader. The exception keeps a returning
   * process from interrupting the repetitions of all its elections.
   */
  public boolean endsRepeatedReply(Input input) {
    boolean keepsReply =
        input instanceof Input.RequestReceived received
            && received.request() instanceof PreVoteRequest preVote
            && !state.isLeader(preVote.header().sender().id())
            && !bootstrap.isInProgress()
            && !BootstrapState.isOutdated(state.configuration(), preVote.configuration());
    return !keepsReply && !(input instanceof Input.PromiseWanted);
  }

  /**
   * Whether the armed timer serves only heartbeats, so that beats postpone it without a step. A
   * wrong result delays a timed action, but extends no lease.
   */
  public boolean timerSlides(long nowNanos) {
    return state.role() instanceof Leader leading
        ? duties.needsOnlyHeartbeats(leading, nowNanos)
            && reconfiguration.isSettled(leading)
            && handOver.keepsLeading(leading)
        : !state.holds().backingOff() && !state.holds().isQuiet(nowNanos);
  }
}
