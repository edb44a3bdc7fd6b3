/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Member;
import io.github.election4j.core.machine.RoleState.Candidate;
import io.github.election4j.core.machine.RoleState.Follower;
import io.github.election4j.core.machine.RoleState.Observer;
import io.github.election4j.core.machine.RoleState.PreCandidate;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.PeerRequest.Release;
import io.github.election4j.wire.PeerRequest.TimeoutNow;
import io.github.election4j.wire.PeerRequest.VoteRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Runs this node's candidacy: an election timeout or evidence of the leader's failure starts a
 * pre-vote, and a won pre-vote starts a vote (Raft 5.2, thesis 9.6).
 *
 * <p><b>Ties</b> (design, section 3 rule 5). A new follower draws one random timeout and keeps it.
 * If two pre-candidates collide anyway, the one of lower {@link Rank} grants the pre-vote and calls
 * {@link #deferTo}. Followers never defer, because they would wait for a candidate that cannot win,
 * and then all time out together.
 *
 * <p><b>Proof of death</b> (design, section 6 rule 7). A voter that has no proof yet refuses the
 * vote, and the candidate asks again after a few round trips. A transport reports nothing while the
 * leader's port still accepts and then resets connections, because the port may close a moment
 * later.
 */
final class Campaign {

  /** The head start of a member over the next in rank, which lets it win even in a cold JVM. */
  private static final long HEARTBEATS_PER_RANK = 3;

  private final RaftState state;
  private final StepDown stepDown;
  private final LeaderDuties duties;
  private final Warnings warnings;
  private final BootstrapRules bootstrap;

  Campaign(
      RaftState state,
      StepDown stepDown,
      LeaderDuties duties,
      Warnings warnings,
      BootstrapRules bootstrap) {
    this.state = state;
    this.stepDown = stepDown;
    this.duties = duties;
    this.warnings = warnings;
    this.bootstrap = bootstrap;
  }

  // ---- timers

  void onTimer(Follower follower, long nowNanos) {
    if (!NanoTime.isDue(follower.deadlineNanos(), nowNanos) || state.holds().isQuiet(nowNanos)) {
      return;
    }
    boolean evidence = state.leader().map(LeaderContact::suspected).orElse(false);
    if (!evidence) {
      stepDown.forgetSilentLeader(nowNanos);
    }
    if (state.isSoleVoter() && bootstrap.awaitsAnswers(state.configuration(), nowNanos)) {
      // A pre-vote would ask nobody.
      state.updateRoleState(new Follower(nowNanos + state.settings.timing().heartbeatNanos()));
    } else if (state.mayCampaign()) {
      beginPreVote(
          nowNanos,
          Cause.NO_LEADER,
          evidence
              ? "there is evidence that the leader is gone"
              : "the election timeout has passed");
    } else {
      stepDown.forgetSilentLeader(nowNanos);
      state.updateRoleState(new Follower(state.randomDeadline(nowNanos)));
      pollForLeader(nowNanos);
      warnIfNoTermIsLeft();
    }
  }

  /** The last term of an era is never begun, because the next era must be above it. */
  private void warnIfNoTermIsLeft() {
    if (Era.leftAfter(state.term()) == 0) {
      warnings.warnOnce(
          state.self,
          "last term",
          "No leader can be elected: no term is left after term %d. Stop all members and run 'election recover --era'."
              .formatted(state.term()));
    }
  }

  void onTimer(Observer observer, long nowNanos) {
    if (NanoTime.isDue(observer.deadlineNanos(), nowNanos)) {
      stepDown.forgetSilentLeader(nowNanos);
      state.updateRoleState(new Observer(state.randomDeadline(nowNanos)));
      pollForLeader(nowNanos);
    }
  }

  /**
   * Polls the known members for the leader and a newer configuration, on behalf of a node that
   * hears no leader and may not campaign. A new founder also uses it to show its list. The request
   * is a pre-vote for the current term rather than the next, so it cannot start an election.
   */
  void pollForLeader(long nowNanos) {
    PreVoteRequest poll = newPoll();
    broadcast(Round.begin(poll.header().round(), nowNanos, 0), poll, 0);
  }

  PreVoteRequest newPoll() {
    return new PreVoteRequest(state.header(state.nextRound()), state.term(), state.configuration());
  }

  void onTimer(PreCandidate pre, long nowNanos) {
    if (state.holds().isQuiet(nowNanos)) {
      return;
    }
    boolean holdIsOver = pre.heldUntilNanos().isPresent() && !pre.isHeld(nowNanos);
    if (holdIsOver || NanoTime.isDue(pre.deadlineNanos(), nowNanos)) {
      stepDown.forgetSilentLeader(nowNanos);
      beginPreVote(nowNanos, Cause.NO_LEADER, "it retries the pre-vote");
    } else if (NanoTime.isDue(pre.round().resendAtNanos(), nowNanos)) {
      Round again = pre.round().resent(nowNanos, state.settings.timing().heartbeatNanos());
      state.updateRoleState(pre.with(again));
      requestPreVotes(again);
    }
  }

  void onTimer(Candidate candidate, long nowNanos) {
    if (NanoTime.isDue(candidate.deadlineNanos(), nowNanos)) {
      if (state.isBallotDurable()) {
        beginPreVote(nowNanos, Cause.TIMED_OUT, "the votes did not come in time");
      } else {
        // The own vote is not durable yet, and a new term would only queue behind the same write.
        state.updateRoleState(candidate.until(state.randomDeadline(nowNanos)));
      }
    } else if (NanoTime.isDue(candidate.round().resendAtNanos(), nowNanos)) {
      Round again = candidate.round().resent(nowNanos, state.settings.timing().heartbeatNanos());
      Candidate resending = candidate.with(again);
      state.updateRoleState(resending);
      requestVotes(resending, nowNanos);
    }
  }

  static long wakeAt(PreCandidate pre, long nowNanos) {
    long wake = NanoTime.earlier(pre.deadlineNanos(), pre.round().resendAtNanos());
    return pre.isHeld(nowNanos) ? NanoTime.earlier(wake, pre.heldUntilNanos().getAsLong()) : wake;
  }

  static long wakeAt(Candidate candidate) {
    return NanoTime.earlier(candidate.deadlineNanos(), candidate.round().resendAtNanos());
  }

  /**
   * Begins the first election when all founders have shown the same list. No answer is missing
   * then, so the highest in rank waits for no timeout (design, section 5 rule 12, Bootstrap). The
   * others follow in the order of their ranks, because the highest may not be eligible.
   */
  void beginFirstElection(long nowNanos) {
    if (state.term() > 0
        || !(state.role() instanceof Follower follower)
        || state.leader().isPresent()
        || !bootstrap.allFoundersAgree()) {
      return;
    }
    state.setHolds(state.holds().quietUntil(nowNanos));
    if (!state.mayCampaign() || !state.isBallotDurable()) {
      return;
    }
    // Among replicas only the proposer asks all founders, so no higher rank would go first.
    int position = state.replica ? 0 : Rank.position(state, state.self);
    if (position == 0) {
      beginPreVote(nowNanos, Cause.NO_LEADER, "all initial members are reachable");
    } else {
      campaignAfter(position, follower, nowNanos);
    }
  }

  /**
   * A follower without a leader has just become able to campaign, so it does not wait for the rest
   * of its election timeout. With other voters it first leaves time for an election under way.
   */
  void campaignSoon(long nowNanos) {
    if (state.role() instanceof Follower follower
        && state.leader().isEmpty()
        && state.mayCampaign()
        && !state.holds().isBackingOff(nowNanos)) {
      campaignAfter(
          state.isSoleVoter() ? 0 : 1 + Rank.position(state, state.self), follower, nowNanos);
    }
  }

  private void campaignAfter(int ranks, Follower follower, long nowNanos) {
    long waitNanos = ranks * HEARTBEATS_PER_RANK * state.settings.timing().heartbeatNanos();
    state.updateRoleState(
        new Follower(NanoTime.earlier(follower.deadlineNanos(), nowNanos + waitNanos)));
  }

  // ---- evidence

  /**
   * Evidence says that the leader's process is gone. So the pre-vote begins now, the highest rank
   * first (design, section 6). Each voter needs evidence of its own.
   */
  void onSuspicion(String peer, long nowNanos) {
    Optional<LeaderContact> suspect =
        state.leader().filter(contact -> contact.id().equals(peer) && contact.heard());
    if (suspect.isEmpty()
        || suspect.get().suspected()
        || !(state.role() instanceof Follower follower)) {
      return;
    }
    state.setLeader(suspect.get().withSuspicion());
    if (!state.mayCampaign() || state.holds().backingOff()) {
      return;
    }
    long staggeredDeadline = nowNanos + Rank.position(state, peer) * staggerNanos();
    state.updateRoleState(
        new Follower(NanoTime.earlier(follower.deadlineNanos(), staggeredDeadline)));
    onTimer(new Follower(staggeredDeadline), nowNanos);
  }

  /**
   * Handles proof that the leader's process has ended, which voids the promise to it. The first in
   * rank skips the pre-vote, because there is no healthy leader to disturb (design, section 6 rule
   * 7, Proof of death). The others begin with a pre-vote, because two candidates in one term would
   * split the votes.
   *
   * <p>Safety: the death of another incarnation of the same member proves nothing. Neither does
   * that of an id that has had two state directories, because the leader may have the same number
   * as the dead process.
   */
  void onProofOfDeath(String peer, long incarnation, long nowNanos) {
    Optional<LeaderContact> dead =
        state.leader().filter(contact -> contact.isProcess(peer, incarnation));
    if (dead.isEmpty() || !state.incarnations().namesOneProcess(peer)) {
      return;
    }
    state.forgetPromiseTo(dead.get());
    if (mayVoteAtOnce(nowNanos) && Rank.position(state, peer) == 0) {
      beginVote(nowNanos, Cause.NO_LEADER, "the leader's process has ended", staggerNanos());
    } else {
      onSuspicion(peer, nowNanos);
    }
  }

  private boolean mayVoteAtOnce(long nowNanos) {
    return (state.role() instanceof Follower || state.role() instanceof PreCandidate)
        && state.mayCampaign()
        && state.isBallotDurable()
        && !state.holds().backingOff()
        && !state.holds().isQuiet(nowNanos)
        && bootstrap.allowsCampaign(nowNanos);
  }

  /** A few round trips in a local network, relative to the heartbeat interval. */
  private long staggerNanos() {
    return Math.max(1, state.settings.timing().heartbeatNanos() / 16);
  }

  // ---- pre-vote

  void beginPreVote(long nowNanos, Cause cause, String reason) {
    if (!state.mayCampaign()) {
      stepDown.stepDown(nowNanos, Cause.NOT_ELIGIBLE, "it may not campaign now");
      return;
    }
    if (state.quorum() == 1 && bootstrap.allowsCampaign(nowNanos)) {
      beginVote(nowNanos, Cause.NO_LEADER, "its own vote is a quorum");
      return;
    }
    if (!state.isBallotDurable()) {
      stepDown.stepDown(nowNanos, Cause.NOT_ELIGIBLE, "its previous vote is not on disk yet");
      return;
    }
    boolean evidence = state.leader().map(LeaderContact::suspected).orElse(false);
    // Resend early: the others will soon have the same evidence, or have met the same founders.
    boolean resendEarly = evidence || (state.term() == 0 && bootstrap.allFoundersAgree());
    bootstrap.resetAgreement();
    long resend = resendEarly ? staggerNanos() : state.settings.timing().heartbeatNanos();
    Round round = Round.begin(state.nextRound(), nowNanos, resend).withGrant(state.self);
    state.useWantedTimes();
    PreCandidate next =
        new PreCandidate(round, state.randomDeadline(nowNanos), OptionalLong.empty());
    if (state.role() instanceof PreCandidate) {
      state.updateRoleState(next);
    } else {
      state.become(next, cause, reason);
    }
    requestPreVotes(round);
  }

  private void requestPreVotes(Round round) {
    broadcast(
        round,
        new PreVoteRequest(state.header(round.number()), state.nextTerm(), state.configuration()),
        0);
  }

  void onPreVoteReply(PreCandidate pre, String voter, PeerReply.PreVoteReply reply, long nowNanos) {
    if (pre.round().number() != reply.header().round()) {
      return;
    }
    // A refusal can complete a won pre-vote, because it may show that all founders have the same
    // list.
    Round round = reply.granted() ? pre.round().withGrant(voter) : pre.round();
    state.updateRoleState(pre.with(round));
    if (isWon(round) && !pre.isHeld(nowNanos) && bootstrap.allowsCampaign(nowNanos)) {
      beginVote(nowNanos, Cause.NO_LEADER, "a quorum would vote for it");
    }
  }

  /**
   * Lets another candidate go first, so that simultaneous timeouts do not split the vote. This
   * happens once before the next heartbeat, and for a bounded time (design, section 3 rule 5,
   * Ties).
   */
  void deferTo(String other, long nowNanos) {
    if (Rank.isHigher(state, other, state.self)) {
      defer(nowNanos);
    }
  }

  /**
   * A voter has begun the term that this pre-candidate proposes. Another member is probably about
   * to win that term, and a candidacy for the next would depose it at once.
   */
  void deferToTerm(long votersTerm, long nowNanos) {
    if (votersTerm >= state.nextTerm()) {
      defer(nowNanos);
    }
  }

  private void defer(long nowNanos) {
    // Two heartbeat intervals are enough for an election, however long the timeouts are.
    MachineSettings.Timing configured = state.settings.timing();
    long holdNanos = Math.min(configured.minElectionNanos() / 2, 2 * configured.heartbeatNanos());
    long until = nowNanos + state.settings.stretched(holdNanos, state.promiseInForceNanos());
    if (state.role() instanceof PreCandidate pre && !state.holds().deferred()) {
      state.updateRoleState(
          new PreCandidate(pre.round(), pre.deadlineNanos(), OptionalLong.of(until)));
      state.setHolds(state.holds().afterDeferring());
    }
  }

  // ---- vote

  /**
   * Begins a new term and asks for votes in it. The other members are asked while the own vote is
   * being written (design, section 3 rule 3, Counting).
   */
  void beginVote(long nowNanos, Cause cause, String reason) {
    beginVote(nowNanos, cause, reason, state.settings.timing().heartbeatNanos());
  }

  /** A short {@code resendNanos} suits voters that will soon have the same proof of death. */
  private void beginVote(long nowNanos, Cause cause, String reason, long resendNanos) {
    state.beginTerm(state.nextTerm(), Optional.of(state.self));
    state.useWantedTimes();
    long promiseNanos = state.promiseForVotes();
    Round round = Round.begin(state.nextRound(), nowNanos, resendNanos);
    Candidate candidate =
        new Candidate(
            round,
            state.randomDeadline(nowNanos),
            Set.of(),
            nowNanos + state.promises().remainingToOthers(state.self, nowNanos),
            promiseNanos);
    state.become(candidate, cause, reason);
    requestVotes(candidate, nowNanos);
  }

  /**
   * Counts the own vote once it is durable. Also restarts the election timeout, because the voters'
   * disks may be as slow as this one.
   */
  void onDurable(Candidate candidate, long nowNanos) {
    if (!state.isBallotDurable()) {
      return;
    }
    if (candidate.round().granted().contains(state.self)) {
      // The vote is already counted. This write may have made a raised incarnation durable.
      beginToLeadIfWon(candidate, nowNanos);
      return;
    }
    Candidate counted =
        candidate
            .with(candidate.round().withGrant(state.self))
            .until(state.randomDeadline(nowNanos));
    state.updateRoleState(counted);
    beginToLeadIfWon(counted, nowNanos);
  }

  /** Restarts the election timeout, because the reply with this node's vote leaves only now. */
  void onDurable(Follower follower, long nowNanos) {
    if (state.vote().isPresent()) {
      long deadline = state.randomDeadline(nowNanos);
      state.updateRoleState(new Follower(NanoTime.later(follower.deadlineNanos(), deadline)));
    }
  }

  private void beginToLeadIfWon(Candidate candidate, long nowNanos) {
    Round round = candidate.round();
    if (round.granted().contains(state.self) && isWon(round) && state.isBallotDurable()) {
      duties.begin(candidate, nowNanos);
    }
  }

  private void requestVotes(Candidate candidate, long nowNanos) {
    Optional<Release> release = state.release().filter(accepted -> accepted.term() < state.term());
    broadcast(
        candidate.round(),
        new VoteRequest(
            state.header(candidate.round().number()),
            state.configuration(),
            candidate.promiseNanos(),
            release),
        candidate.deadlineNanos() - nowNanos);
  }

  void onVoteReply(Candidate candidate, String voter, PeerReply.VoteReply reply, long nowNanos) {
    if (candidate.round().number() != reply.header().round()) {
      return;
    }
    if (reply.granted()) {
      onGrant(candidate, voter, nowNanos + reply.remainingPromiseNanos(), nowNanos);
    } else {
      onRefusal(candidate, voter, nowNanos);
    }
  }

  /** A voter has refused the length of the promise, so the votes are requested again with less. */
  void onPromiseRefused(Candidate candidate, String voter, long nowNanos) {
    Candidate shorter = candidate.askingAtMost(state.promiseLimit(voter, candidate.promiseNanos()));
    state.updateRoleState(shorter);
    requestVotes(shorter, nowNanos);
  }

  private void onGrant(Candidate candidate, String voter, long promisedUntilNanos, long nowNanos) {
    boolean repeated = candidate.round().granted().contains(voter);
    Candidate counted =
        new Candidate(
            candidate.round().withGrant(voter),
            candidate.deadlineNanos(),
            candidate.refused(),
            repeated
                ? candidate.activeFromNanos()
                : NanoTime.later(candidate.activeFromNanos(), promisedUntilNanos),
            candidate.promiseNanos());
    state.updateRoleState(counted);
    beginToLeadIfWon(counted, nowNanos);
  }

  private void onRefusal(Candidate candidate, String voter, long nowNanos) {
    Set<String> refused = new HashSet<>(candidate.refused());
    refused.add(voter);
    refused.removeAll(candidate.round().granted());
    state.updateRoleState(
        new Candidate(
            candidate.round(),
            candidate.deadlineNanos(),
            Set.copyOf(refused),
            candidate.activeFromNanos(),
            candidate.promiseNanos()));
    if (state.configuration().voterCount() - refused.size() < state.quorum()) {
      stepDown.stepDown(nowNanos, Cause.REFUSED, "too many voters refused");
    }
  }

  /** The leader has consented, so no pre-vote is needed (thesis 3.10). */
  void onTimeoutNow(TimeoutNow request, long nowNanos) {
    state.acceptRelease(request.release());
    state.inherit(request.unfinished().filter(this::isValidReconfiguration));
    beginVote(nowNanos, Cause.HAND_OVER, "leader '" + request.release().leader() + "' hands over");
  }

  /** Validates an inherited reconfiguration by the same rules as an operator's proposal. */
  private boolean isValidReconfiguration(List<ConfigurationMember> wanted) {
    List<Member> members = wanted.stream().map(Configurations::member).toList();
    return ReconfigurationPlanner.validate(members, state.settings.minimumQuorum()).isEmpty();
  }

  private boolean isWon(Round round) {
    return Quorum.isReached(state.configuration(), state.settings.minimumQuorum(), round.granted());
  }

  /**
   * Sends a request to the voters that have not granted it. During the bootstrap, pre-votes also go
   * to observers, whose replies show their lists.
   */
  private void broadcast(Round round, PeerRequest request, long timeoutNanos) {
    // Replicas may be many, so only those ask all that have a proposal to spread or need all
    // answers.
    boolean asksAll =
        !state.replica
            || state.role() instanceof PreCandidate
            || (bootstrap.isInProgress()
                && ReplicaRules.isProposer(state.self, state.configuration()));
    boolean includesObservers =
        bootstrap.isInProgress() && request instanceof PreVoteRequest && asksAll;
    for (ConfigurationMember member : state.configuration().members()) {
      boolean pending = !round.granted().contains(member.id()) && !member.id().equals(state.self);
      if (pending && (member.voter() || includesObservers)) {
        state.emit(new Effect.Call(member.id(), request, timeoutNanos));
      }
    }
  }
}
