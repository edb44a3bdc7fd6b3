/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.ElectionCounters.Refusal;
import io.github.election4j.core.machine.RoleState.Candidate;
import io.github.election4j.core.machine.RoleState.Leader;
import io.github.election4j.core.machine.RoleState.PreCandidate;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerReply.HeartbeatReply;
import io.github.election4j.wire.PeerReply.PreVoteReply;
import io.github.election4j.wire.PeerReply.TimeoutNowReply;
import io.github.election4j.wire.PeerReply.VoteReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.ReplyHeader.LeaderHint;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;

/**
 * Handles the replies of peers. A reply counts only for the request that it answers, and only in
 * the same incarnation, term, role and round (design, section 3 rule 6, Replies).
 */
final class Replies {

  private final RaftState state;
  private final Terms terms;
  private final SenderCheck senders;
  private final Campaign campaign;
  private final LeaderDuties duties;
  private final HandOver handOver;
  private final BootstrapRules bootstrap;
  private final DuplicateSelfCheck duplicateSelfCheck;

  Replies(
      RaftState state,
      Terms terms,
      SenderCheck senders,
      Campaign campaign,
      LeaderDuties duties,
      HandOver handOver,
      BootstrapRules bootstrap) {
    this.state = state;
    this.terms = terms;
    this.senders = senders;
    this.campaign = campaign;
    this.duties = duties;
    this.handOver = handOver;
    this.bootstrap = bootstrap;
    duplicateSelfCheck = new DuplicateSelfCheck(state);
  }

  void onReply(Input.ReplyReceived input, long nowNanos) {
    if (!matchesRequest(input)) {
      return;
    }
    // A node without a configuration skips the normal handling. It would otherwise install any
    // configuration in the reply, even the incomplete copy that comes with a refusal.
    if (!state.configuration().equals(Configuration.NONE)) {
      onMatchingReply(input, nowNanos);
    }
    if (!state.isEnded()) {
      bootstrap.onAnswer(input.peer(), input.reply().header(), nowNanos);
    }
  }

  private void onMatchingReply(Input.ReplyReceived input, long nowNanos) {
    PeerReply reply = input.reply();
    if (senders.showsOtherFounders(reply, nowNanos)) {
      return;
    }
    if (refusesPromise(input)) {
      onPromiseRefused(input, nowNanos);
      return;
    }
    boolean accepted = senders.accepts(reply);
    if (!accepted || reply.header().verdict() == Verdict.NOT_A_MEMBER) {
      resendConfigurationIfWiped(input.request(), reply.header(), nowNanos);
    }
    if (!accepted || isFromReplacedDirectory(reply.header())) {
      return;
    }
    if (reply.header().verdict() != Verdict.UNAVAILABLE) {
      // A peer that replies UNAVAILABLE may not have persisted its incarnation yet. The leader's
      // incarnation is taken only from its requests, which DuplicatePeerCheck examines. Otherwise
      // a copy that answers at the leader's address would make this node refuse the real leader.
      state.recordIncarnation(reply.header().sender(), !state.isLeader(input.peer()));
    }
    duplicateSelfCheck.onReply(reply, nowNanos);
    if (state.isEnded()) {
      return;
    }
    senders.recordAgreement(input.request(), reply);
    Hints hints = reply.header().hints();
    if (hints.incarnation().isPresent()) {
      state.raiseIncarnationAbove(hints.incarnation().get());
    }
    senders.installNewer(reply, nowNanos);
    if (reply instanceof PreVoteReply) {
      campaign.onPollReply(input.peer(), reply.header().verdict());
      campaign.deferToTerm(reply.header().term(), nowNanos);
    }
    terms.onReply(reply, nowNanos);
    if (hints.leader().isPresent()) {
      onLeaderHint(input.peer(), hints.leader().get(), nowNanos);
    } else if (state.leader().filter(contact -> contact.isHintedBy(input.peer())).isPresent()) {
      // This node knew the leader only from this peer's hint, and the peer no longer reports a
      // leader.
      state.forgetLeader();
    }
    if (input.request().header().term() == state.term()) {
      dispatch(input.peer(), input.request(), reply, nowNanos);
    }
  }

  /**
   * Whether a peer has refused a request as {@code IMPLAUSIBLE}, and this node can retry with a
   * shorter promise. Such a refusal carries no identity, so it skips the usual check of the sender.
   * This is safe because a forged refusal can only shorten leases.
   */
  private boolean refusesPromise(Input.ReplyReceived input) {
    return input.reply().header().verdict() == Verdict.IMPLAUSIBLE
        && MessageValidator.promiseIn(input.request()) > state.settings.minPromiseNanos();
  }

  private void onPromiseRefused(Input.ReplyReceived input, long nowNanos) {
    state.onPromiseRefused(input.peer(), MessageValidator.promiseIn(input.request()));
    if (state.role() instanceof Candidate candidate
        && candidate.round().number() == input.request().header().round()) {
      campaign.onPromiseRefused(candidate, input.peer(), nowNanos);
    } else {
      duties.sendHeartbeatsSoon(nowNanos);
    }
  }

  /**
   * Sends the configuration to a peer whose disk was wiped, immediately and then with each
   * heartbeat. The configuration tells the peer that it has no vote and must not bootstrap. Nothing
   * is sent if the peer has already replied to a newer round, because {@code reply} is then a late
   * reply from an earlier process or disk. A restarted peer with volatile votes keeps its identity,
   * so only its verdict shows that it has lost the configuration.
   */
  private void resendConfigurationIfWiped(PeerRequest request, ReplyHeader reply, long nowNanos) {
    Sender peer = reply.sender();
    boolean wiped =
        state
            .member(peer.id())
            .map(member ->
                !senders.hasRecordedIdentity(member, peer)
                    || reply.verdict() == Verdict.NOT_A_MEMBER)
            .orElse(false);
    if (wiped
        && state.role() instanceof Leader leading
        && !leading.progress().hasAckedAfter(reply.round(), peer.id())) {
      state.updateRoleState(leading.with(leading.progress().withoutConfigurationOf(peer.id())));
      // Send immediately only if the request lacked the configuration. Otherwise each refusal would
      // trigger another request, in an endless loop.
      if (Configurations.shownIn(request).isEmpty()) {
        duties.sendConfiguration(peer.id(), nowNanos);
      }
    }
  }

  /**
   * Whether {@code reply} is a late reply from a state directory that has been replaced: the same
   * member id has answered a newer round with another identity. The leader ignores such a reply, or
   * it would record the lost directory's identity when it adds the member again.
   */
  private boolean isFromReplacedDirectory(ReplyHeader reply) {
    return state.role() instanceof Leader leading
        && state.incarnations().hasOtherDirectory(reply.sender())
        && leading.progress().hasAckedAfter(reply.round(), reply.sender().id());
  }

  private boolean matchesRequest(Input.ReplyReceived input) {
    if (!input.reply().header().sender().id().equals(input.peer())) {
      state.emit(new Effect.ReplyRefused(Refusal.OTHER_SPEAKER));
      return false;
    }
    return input.request().header().sender().equals(state.sender())
        && input.reply().header().round() == input.request().header().round();
  }

  /**
   * Records the leader that a peer reports in its reply, so that a node that receives no heartbeats
   * still knows who leads (design, section 3 rule 4, Pre-vote).
   */
  private void onLeaderHint(String peer, LeaderHint hint, long nowNanos) {
    boolean isNew =
        state
            .leader()
            .map(contact -> contact.term() < hint.term() || !contact.heard())
            .orElse(true);
    boolean possible =
        hint.term() == state.term()
            && !hint.id().equals(state.self)
            && state.configuration().names(hint.id())
            && !(state.role() instanceof Leader)
            && !(state.role() instanceof Candidate);
    if (isNew && possible) {
      state.setLeader(LeaderContact.hinted(hint.term(), hint.id(), peer, nowNanos));
    }
  }

  private void dispatch(String peer, PeerRequest request, PeerReply reply, long nowNanos) {
    boolean voter = state.configuration().isVoter(peer);
    switch (reply) {
      case PreVoteReply preVote -> {
        // An observer's refusal is passed on too, because it may be the last answer that an initial
        // member needs before it can campaign.
        if (state.role() instanceof PreCandidate pre && (voter || !preVote.granted())) {
          campaign.onPreVoteReply(pre, peer, preVote, nowNanos);
        }
      }
      case VoteReply vote -> {
        if (state.role() instanceof Candidate candidate && voter) {
          campaign.onVoteReply(candidate, peer, vote, nowNanos);
        }
      }
      case HeartbeatReply heartbeat -> {
        if (state.role() instanceof Leader && request instanceof PeerRequest.Heartbeat sent) {
          duties.onHeartbeatReply(sent, heartbeat, nowNanos);
          handOver.tryToBegin(nowNanos);
        }
      }
      case TimeoutNowReply timeoutNow -> handOver.onReply(peer, timeoutNow, nowNanos);
    }
  }

  void onCallFailed(String peer, PeerRequest request, long nowNanos) {
    if (request instanceof PeerRequest.TimeoutNow timeoutNow) {
      handOver.onFailure(peer, timeoutNow, nowNanos);
    } else if (state.role() instanceof Leader leading) {
      state.updateRoleState(leading.with(leading.progress().withoutRepetitionTo(peer)));
    }
  }
}
