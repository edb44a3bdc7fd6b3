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
 * Decides which heartbeats and replies a transport may repeat without running a step of the state
 * machine (design, section 4 rule 16, Repetition). The driver calls these methods during a step of
 * the same state machine. None of the methods changes any state.
 *
 * <p>Two other types implement the rest of rule 16: {@link Effect.StopRepeating} ends a leader's
 * repetitions, and {@link LeaseRenewal} counts their confirmations.
 *
 * <p>A heartbeat is repeated only if it requests the promise length that the leader wants from the
 * peer. A follower keeps repeating its reply when a member other than the leader sends a pre-vote,
 * unless the pre-vote carries a newer configuration or the cluster is bootstrapping.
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

  /**
   * Whether the transport may repeat {@code request}, because this leader's next heartbeat to
   * {@code peer} would have the same content.
   */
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
   * the peer's reply to the original request. A reply from a peer with a wiped disk, or from an
   * earlier incarnation, is not a valid promise, however often it is repeated.
   */
  public boolean countsConfirmations(String peer, PeerRequest request) {
    return mayRepeat(peer, request)
        && state.role() instanceof Leader leading
        && leading.progress().hasAcked(request.header().round(), peer);
  }

  /**
   * Whether the transport may repeat a reply that the latest step produced. The reply must accept a
   * heartbeat that was the input of that same step: a reply to an earlier input has waited for the
   * disk, and this node's state may have changed since. In addition, no write may be in progress,
   * because its completion could change which configuration the reply should confirm.
   */
  public boolean mayRepeatReply(Input input, Effect.Respond respond) {
    return input instanceof Input.RequestReceived received
        && received.number() == respond.number()
        && respond.reply() instanceof PeerReply.HeartbeatReply reply
        && reply.granted()
        && !state.durable.isWriting();
  }

  /**
   * Whether a follower must stop repeating its heartbeat reply before it processes {@code input}.
   * Safety: the result is true for every input that might change the reply. Only {@link
   * Input.PromiseWanted} and certain pre-votes from members other than the leader are known to
   * leave the reply unchanged. Those pre-votes are exempt so that a returning process does not
   * interrupt the repetitions in all the elections in which it takes part.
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
   * Whether the armed timer concerns only heartbeats, so that a repeated heartbeat may postpone the
   * timer without a step of the state machine. A wrong result could delay a timed action, but
   * cannot extend a lease.
   */
  public boolean timerSlides(long nowNanos) {
    return state.role() instanceof Leader leading
        ? duties.needsOnlyHeartbeats(leading, nowNanos)
            && reconfiguration.isSettled(leading)
            && handOver.keepsLeading(leading)
        : !state.holds().backingOff() && !state.holds().isQuiet(nowNanos);
  }
}
