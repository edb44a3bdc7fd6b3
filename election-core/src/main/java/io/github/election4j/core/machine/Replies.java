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
 * Handles replies. A reply counts only for its own request, in the same incarnation, term, role and
 * round (design, section 3 rule 6, Replies).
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
    // A node without a configuration would take any for its own, also the incomplete one of a
    // refusal.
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
    if (!senders.accepts(reply)) {
      resendConfigurationIfWiped(input.request(), reply.header(), nowNanos);
      return;
    }
    if (isFromReplacedDirectory(reply.header())) {
      return;
    }
    if (reply.header().verdict() != Verdict.UNAVAILABLE) {
      // An UNAVAILABLE peer may not have persisted its incarnation, so do not record it.
      state.recordIncarnation(reply.header().sender(), true);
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
      campaign.deferToTerm(reply.header().term(), nowNanos);
    }
    terms.onReply(reply, nowNanos);
    if (hints.leader().isPresent()) {
      onLeaderHint(input.peer(), hints.leader().get(), nowNanos);
    } else if (state.leader().filter(contact -> contact.isHintedBy(input.peer())).isPresent()) {
      // The member that named the leader hears it no more.
      state.forgetLeader();
    }
    if (input.request().header().term() == state.term()) {
      dispatch(input.peer(), input.request(), reply, nowNanos);
    }
  }

  /**
   * Whether a peer has refused a promise that can be shortened. Such a reply is anonymous, so it is
   * not checked like the others; a forged one only shortens leases.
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
   * Sends the configuration to a peer with a wiped disk, at once and then with each heartbeat. The
   * peer learns from it that it has no vote, and must not bootstrap. Skipped if the peer has
   * replied to a newer round: the reply is then a late one from an earlier process or disk.
   */
  private void resendConfigurationIfWiped(PeerRequest request, ReplyHeader reply, long nowNanos) {
    Sender peer = reply.sender();
    boolean wiped =
        state
            .member(peer.id())
            .map(member -> !senders.hasRecordedIdentity(member, peer))
            .orElse(false);
    if (wiped
        && state.role() instanceof Leader leading
        && !leading.progress().hasAckedAfter(reply.round(), peer.id())) {
      state.updateRoleState(leading.with(leading.progress().withoutConfigurationOf(peer.id())));
      // A request that had the configuration is not repeated, or each refusal would cause the next.
      if (Configurations.shownIn(request).isEmpty()) {
        duties.sendConfiguration(peer.id(), nowNanos);
      }
    }
  }

  /**
   * Whether another state directory has answered a newer round under this id. The leader would
   * otherwise record the lost directory's identity for a member that it adds again.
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
   * A node that does not hear the leader learns of it from others (design, section 3 rule 4,
   * Pre-vote).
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
        // The refusal of an observer may be the last answer that a founder waits for.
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
