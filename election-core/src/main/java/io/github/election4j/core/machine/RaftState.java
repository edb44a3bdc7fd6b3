/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.DurableState.Parts;
import io.github.election4j.core.machine.Effect.HandOverOutcome;
import io.github.election4j.core.machine.Effect.MembersOutcome;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerRequest.Release;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.VoteRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The state of one node, shared by the rules, and the few ways to change it. The parts are
 * immutable.
 */
final class RaftState {

  /** Changes only by {@link Input.Moved}. Volatile, because {@link LeaseRenewal} reads it. */
  volatile String self;

  final String storage;
  final boolean replica;
  private final boolean firstTermFromClock;
  final MachineSettings settings;
  private final RandomGenerator random;

  /** The election timeout that was drawn last. */
  private long timeoutNanos;

  private final boolean firstStart;
  final DurableState durable;
  private final Outbox outbox;

  /** Whether the founders that this process was given have more than one voter. */
  final boolean hasCofounders;

  /** The length of promise that the delays of this process call for. */
  private long wantedPromiseNanos;

  /**
   * The promise that {@link #timing} belongs to: the latest that this node has made to another, or
   * the one that it asks for.
   */
  private long promiseInForceNanos;

  private MachineSettings.Timing timing;
  private PromiseLimits promiseLimits = PromiseLimits.NONE;

  private RoleState role;
  private Promises promises = Promises.NONE;
  private Optional<LeaderContact> leader = Optional.empty();
  private Optional<Release> release = Optional.empty();
  private Optional<List<ConfigurationMember>> inherited = Optional.empty();
  private Incarnations incarnations = Incarnations.NONE;
  private CampaignHolds holds = CampaignHolds.NONE;
  private BootstrapState bootstrap;
  private boolean eligible = true;

  /**
   * Whether this replica campaigns although it is not eligible, to become a caretaker (design,
   * section 8 rule 2).
   */
  private boolean caretakerWanted;

  /** The peers whose latest heartbeat reply said that they are not eligible. */
  private Set<String> ineligiblePeers = Set.of();

  private long lastRound;
  private long seenTerm;
  private long clockTerm;

  private Optional<String> failure = Optional.empty();
  private Optional<Leader> announcedLeader = Optional.empty();
  private Optional<NodeView> published = Optional.empty();

  RaftState(
      NodeIdentity identity,
      MachineSettings settings,
      Optional<VoteRecord> loaded,
      Configuration founders,
      RandomGenerator random) {
    this.self = identity.self().id();
    this.storage = identity.storage();
    this.replica = identity.replica();
    this.firstTermFromClock = identity.firstTermFromClock();
    this.settings = settings;
    this.random = random;
    this.wantedPromiseNanos = settings.promiseNanos();
    this.promiseInForceNanos = settings.promiseNanos();
    this.timing = settings.timing();
    this.firstStart = loaded.isEmpty();
    this.hasCofounders = founders.voterCount() > 1;
    VoteRecord record = BootstrapState.initialRecord(loaded, founders, identity.identityHint());
    long incarnation = Math.max(identity.incarnationHint(), record.incarnation() + 1);
    this.durable =
        new DurableState(
            new Sender(self, incarnation, record.identity(), identity.self().priority()), record);
    this.outbox = new Outbox(durable);
    this.bootstrap = BootstrapState.initial(record, founders);
    this.role = isVoter() ? new RoleState.Follower(0) : new RoleState.Observer(0);
  }

  // ---- knowledge

  Sender sender() {
    return durable.sender();
  }

  long term() {
    return durable.ballot().term();
  }

  Optional<String> vote() {
    return durable.ballot().vote();
  }

  Configuration configuration() {
    return durable.configuration();
  }

  /** The configuration that this node may confirm. */
  ConfigurationId durableConfigurationId() {
    return durable.durable().configuration().id();
  }

  /** Whether term and vote would survive a crash. */
  boolean isBallotDurable() {
    return durable.writesUntil(Parts.BALLOT) == 0;
  }

  RoleState role() {
    return role;
  }

  Promises promises() {
    return promises;
  }

  Optional<LeaderContact> leader() {
    return leader;
  }

  /** Whether a member is the leader that this node knows. */
  boolean isLeader(String id) {
    return leader.isPresent() && leader.get().id().equals(id);
  }

  /**
   * Whether this node refuses all candidates because of its leader (thesis 4.2.3). Safety: a leader
   * that waits for its tasks is alive until it has released, or its vote would end their grace.
   */
  boolean isLeaderAlive(long nowNanos) {
    return role instanceof RoleState.Leader leading
        ? leading.handOver().phase() != HandOverProgress.Phase.RELEASED
        : leader.isPresent() && leader.get().isAlive(nowNanos, timing.minElectionNanos());
  }

  Optional<Release> release() {
    return release;
  }

  Incarnations incarnations() {
    return incarnations;
  }

  CampaignHolds holds() {
    return holds;
  }

  BootstrapState bootstrap() {
    return bootstrap;
  }

  boolean isFirstStart() {
    return firstStart;
  }

  /** Whether this node is a voter whose state directory matches the recorded identity, if any. */
  boolean isVoter() {
    return isVoterIn(configuration());
  }

  boolean isVoterIn(Configuration effective) {
    Optional<ConfigurationMember> member = effective.member(self);
    return member.isPresent() && member.get().voter() && hasOwnIdentity(member.get());
  }

  private boolean hasOwnIdentity(ConfigurationMember member) {
    return !member.isIdentified() || member.identity() == sender().identity();
  }

  /** A member with its declared priority, which counts until the configuration records it. */
  Optional<ConfigurationMember> member(String id) {
    return configuration().member(id).map(this::withDeclaredPriority);
  }

  ConfigurationMember withDeclaredPriority(ConfigurationMember member) {
    if (member.identity() != ConfigurationMember.UNKNOWN_IDENTITY) {
      return member;
    }
    int declared =
        member.id().equals(self)
            ? sender().priority()
            : incarnations.of(member.id()).map(Sender::priority).orElse(member.priority());
    // A discovered founder starts without a list, so its default must not replace the list's rank.
    return declared == Member.DEFAULT_PRIORITY && BootstrapState.isDiscovered(configuration())
        ? member
        : member.withPriority(declared);
  }

  boolean mayLead(String id) {
    return member(id).map(ConfigurationMember::mayLead).orElse(false);
  }

  /**
   * Whether this node may campaign: it is a voter and no witness, it is eligible or wanted as a
   * caretaker, and there are enough voters.
   */
  boolean mayCampaign() {
    return (eligible || caretakerWanted)
        && isVoter()
        && mayLead(self)
        && Era.leftAfter(Math.max(term(), seenTerm)) > 0
        && configuration().voterCount() >= settings.minimumQuorum();
  }

  boolean isEligible() {
    return eligible;
  }

  void setEligible(boolean isEligible) {
    eligible = isEligible;
  }

  boolean isCaretakerWanted() {
    return caretakerWanted;
  }

  void setCaretakerWanted(boolean wanted) {
    caretakerWanted = wanted && replica;
  }

  /**
   * Such a node does not become active, but one that is active stays so until it resigns. {@code
   * core.replicas} decides when, because the leader may first have to make an observer its
   * successor.
   */
  boolean isIneligibleReplica() {
    return replica && !eligible;
  }

  /** As far as this leader knows. */
  boolean isEligible(String peer) {
    return !ineligiblePeers.contains(peer);
  }

  /** Also forgets peers that are no members. */
  void setEligible(String peer, boolean isEligible) {
    if (isEligible != isEligible(peer)) {
      ineligiblePeers =
          configuration().members().stream()
              .map(ConfigurationMember::id)
              .filter(id -> id.equals(peer) ? !isEligible : !isEligible(id))
              .collect(Collectors.toUnmodifiableSet());
    }
  }

  /** Whether every election needs this node's vote, so that no other member can become active. */
  boolean isSoleVoter() {
    return quorum() == 1 && configuration().voterCount() == 1 && isVoter();
  }

  /**
   * Whether the configuration records no other member's identity, so that this node cannot verify
   * any sender by it.
   */
  boolean knowsNoPeerIdentity() {
    for (ConfigurationMember member : configuration().members()) {
      if (member.isIdentified() && !member.id().equals(self)) {
        return false;
      }
    }
    return true;
  }

  boolean isEnded() {
    return role instanceof RoleState.Ended;
  }

  int quorum() {
    return Quorum.size(configuration(), settings.minimumQuorum());
  }

  String notLeaderMessage() {
    return "this member does not lead: its role is %s; ask the leader".formatted(role.role());
  }

  // ---- stretching (design, section 7)

  /** The timeouts in force. Those of {@link #settings} are the configured ones. */
  MachineSettings.Timing timing() {
    return timing;
  }

  long promiseInForceNanos() {
    return promiseInForceNanos;
  }

  /** Puts the timeouts in force that belong to a promise, within this node's floor and ceiling. */
  void useTimesOf(long promiseNanos) {
    long next = settings.clamp(promiseNanos);
    if (next != promiseInForceNanos) {
      promiseInForceNanos = next;
      timing = settings.timingFor(next);
      drawTimeout();
    }
  }

  void useWantedTimes() {
    useTimesOf(wantedPromiseNanos);
  }

  void wantPromise(long promiseNanos) {
    wantedPromiseNanos = settings.clamp(promiseNanos);
  }

  /** A sole voter needs no promises, and a long one on its disk would delay its restart. */
  private long neededPromiseNanos() {
    return isSoleVoter() ? settings.promiseNanos() : wantedPromiseNanos;
  }

  /**
   * The promise for a new candidacy, which no voter is known to refuse. It is written with the own
   * vote, for {@link #promiseToSelf}.
   */
  long promiseForVotes() {
    long promise = neededPromiseNanos();
    for (ConfigurationMember member : configuration().members()) {
      promise = member.voter() ? promiseLimit(member.id(), promise) : promise;
    }
    if (promise > settings.promiseNanos()) {
      durable.raiseLongestPromise(promise, settings.storedNanos(promise));
    }
    return promise;
  }

  /** The longest promise that a leader may ask for: it must have written that length itself. */
  long promiseForHeartbeats() {
    return settings.clamp(Math.min(neededPromiseNanos(), durable.durablePromiseNanos()));
  }

  /**
   * A leader is part of each of its quorums, so it keeps a stretched length on its disk as its
   * voters do. Otherwise it could restart and elect a member with short times, while a supervised
   * program still relies on the end of the lease. The configured length needs no record, because a
   * restarted node is quiet for at least that long.
   */
  void promiseToSelf(long nowNanos) {
    long promise = Math.max(neededPromiseNanos(), promiseInForceNanos);
    if (promise > settings.promiseNanos()) {
      promise(term(), self, nowNanos, promise);
    } else {
      forgetLongPromises(nowNanos);
    }
  }

  /**
   * A leader that steps down without a release reports its lease in its next votes, because tasks
   * may rely on the end that they have seen. Beats may have renewed that end beyond what the
   * machine knows, so the promise has the whole length, also when the lease looks expired here.
   */
  void promiseToSelfAtStepDown(long nowNanos) {
    if (role instanceof RoleState.Leader leading) {
      promises =
          leading.lease().equals(Lease.NONE)
              ? promises.released(new Release(self, term()))
              : promises.with(term(), self, nowNanos, promiseInForceNanos);
    }
  }

  /** The wanted length, or less if the peer has refused that much. */
  long promiseLimit(String peer, long wantedNanos) {
    return promiseLimits.limit(peer, incarnations, wantedNanos);
  }

  void onPromiseRefused(String peer, long promiseNanos) {
    long shorter = settings.shorterThan(promiseNanos);
    promiseLimits = promiseLimits.with(peer, incarnations, shorter, this::mayCall);
  }

  /** Whether this node may send requests to a peer. A leader also calls those that it removes. */
  private boolean mayCall(String peer) {
    return configuration().names(peer)
        || (role instanceof RoleState.Leader leading && leading.change().wasMember(peer));
  }

  // ---- role changes

  /** Changes the role. The old lease ends first, before any other effect. */
  void become(RoleState next, Cause cause, String reason) {
    Role from = role.role();
    boolean beforeOwnVote =
        role instanceof RoleState.Candidate candidate
            && !candidate.round().granted().contains(self);
    replaceRole(next, cause, reason);
    emit(next.entered(term(), from, beforeOwnVote ? Cause.BEFORE_OWN_VOTE : cause, reason));
  }

  private void replaceRole(RoleState next, Cause cause, String reason) {
    Transitions.check(role.role(), next.role(), reason);
    Optional<RoleState.Leader> before =
        role instanceof RoleState.Leader leading ? Optional.of(leading) : Optional.empty();
    role = next;
    before.ifPresent(leading -> endTenure(leading, cause, reason));
  }

  /** Changes the state within the role. */
  void updateRoleState(RoleState next) {
    Invariants.check(
        role.role() == next.role(),
        "role %s is not %s; only become() changes the role",
        role.role(),
        next.role());
    role = next;
  }

  private void endTenure(RoleState.Leader leading, Cause cause, String reason) {
    leader = Optional.empty();
    durable.dropStagedUnlessInFlight();
    publishLoss(leading, cause, reason);
    boolean released = leading.handOver().phase() == HandOverProgress.Phase.RELEASED;
    if (leading.handOver().isInProgress()) {
      emit(
          new Effect.HandOverEnded(
              released ? HandOverOutcome.RELEASED : HandOverOutcome.NOT_LEADER, reason));
    }
    if (leading.change().wanted().isPresent()) {
      emit(
          new Effect.MembersProgress(
              released ? MembersOutcome.LEFT_TO_SUCCESSOR : MembersOutcome.NOT_LEADER,
              "the leadership ended during the change (%s); configuration %s is in force here"
                  .formatted(reason, configuration().id()),
              released ? leading.handOver().onlyTried() : Optional.empty()));
    }
  }

  /** Gives up the lease for the rest of the term, while the node still leads and hands over. */
  void giveUp(RoleState.Leader leading, HandOverProgress handOver, Cause cause, String reason) {
    updateRoleState(leading.with(leading.tenure().with(Tenure.Stage.GIVEN_UP)).with(handOver));
    publishLoss(leading, cause, reason);
  }

  /**
   * Publishes the view without a lease ahead of all later effects. Safety: no peer may learn that
   * this node has stopped leading while local readers still see a valid lease.
   */
  private void publishLoss(RoleState.Leader leading, Cause cause, String reason) {
    NodeView view = view();
    published = Optional.of(view);
    outbox.publishNow(view);
    if (leading.tenure().wasAnnounced()) {
      outbox.add(new Effect.StopRepeating());
      outbox.add(new Effect.Announce(new ElectionEvent.LeadershipLost(term(), reason), cause));
    }
  }

  // ---- durable state

  /** Begins a higher term, with or without a vote in it. */
  void beginTerm(long term, Optional<String> vote) {
    Invariants.check(
        !(role instanceof RoleState.Leader), "a leader must step down before term %d begins", term);
    durable.vote(term, vote);
    leader = Optional.empty();
  }

  void promise(long term, String holder, long nowNanos, long promiseNanos) {
    promises = promises.with(term, holder, nowNanos, promiseNanos);
    durable.raiseLongestPromise(promiseNanos, settings.storedNanos(promiseNanos));
    forgetLongPromises(nowNanos);
  }

  /**
   * Lowers the promise that a restart must assume, when longer ones have run out. It stays at least
   * the usual promise, so that usual promises cause no write.
   */
  void forgetLongPromises(long nowNanos) {
    if (durable.longestPromiseNanos() > settings.promiseNanos()) {
      durable.lowerLongestPromise(
          settings.storedNanos(
              Math.max(promises.longestOwedNanos(nowNanos), settings.promiseNanos())));
    }
  }

  /**
   * On a first start, raises the incarnation above the one that a peer remembers. Safety: a node
   * with a loaded record must not, because that record may be an old copy that lacks a vote.
   */
  void raiseIncarnationAbove(long incarnation) {
    if (firstStart && incarnation >= sender().incarnation()) {
      durable.setIncarnation(incarnation + 1);
    }
  }

  // ---- state that a crash may forget

  void acceptRelease(Release accepted) {
    promises = promises.released(accepted);
    release = Optional.of(accepted);
  }

  /** An ended process is active in no term, so the promise to it is void. */
  void forgetPromiseTo(LeaderContact dead) {
    promises = promises.released(new Release(dead.id(), dead.term()));
  }

  void restorePromises(long nowNanos) {
    promises = Promises.afterRestart(nowNanos, firstStart ? 0 : durable.longestPromiseNanos());
  }

  void setLeader(LeaderContact contact) {
    leader = Optional.of(contact);
  }

  void forgetLeader() {
    leader = Optional.empty();
  }

  /** Takes over the unfinished change of members of the leader that hands over. */
  void inherit(Optional<List<ConfigurationMember>> unfinished) {
    inherited = unfinished;
  }

  ReconfigurationState inheritedChange() {
    return inherited.map(ReconfigurationState.NONE::withWanted).orElse(ReconfigurationState.NONE);
  }

  void forgetRelease() {
    release = Optional.empty();
    inherited = Optional.empty();
  }

  void setHolds(CampaignHolds newHolds) {
    holds = newHolds;
  }

  void setBootstrap(BootstrapState newBootstrap) {
    bootstrap = newBootstrap;
  }

  void recordIncarnation(Sender peer, boolean verified) {
    incarnations = verified ? incarnations.with(peer) : incarnations.withPriorityOf(peer);
  }

  /** Must follow every change of the configuration in force. */
  void onConfigurationChanged(Configuration before) {
    incarnations = incarnations.afterChange(before, configuration());
  }

  RequestHeader header(long round) {
    return new RequestHeader(sender(), term(), round);
  }

  long nextRound() {
    return ++lastRound;
  }

  /** Remembers the term of a pre-vote reply for the next candidacy, without adopting it. */
  void recordSeenTerm(long term) {
    seenTerm = Math.max(seenTerm, term);
  }

  /**
   * Whether the next candidacy is for a cluster's first term, and that comes from the wall clock.
   */
  boolean needsWallClock() {
    return firstTermFromClock && BootstrapState.isBeforeFirstElection(configuration());
  }

  /** Whether a peer that has missed the first election may still take its term from the clock. */
  boolean mayMeetClockTerm() {
    return needsWallClock() || (firstTermFromClock && BootstrapState.isInProgress(configuration()));
  }

  void onWallClockRead(long millis) {
    clockTerm = Era.termAt(millis);
  }

  /**
   * The term of the next candidacy: above all known terms. The clock counts only for a first term,
   * because the members of an older cluster would refuse such a jump.
   */
  long nextTerm() {
    return Math.max(Math.max(term(), seenTerm), needsWallClock() ? clockTerm : 0) + 1;
  }

  long peekNextRound() {
    return lastRound + 1;
  }

  /**
   * Random between both election timeouts, so that few followers campaign at the same time (Raft
   * 5.2).
   */
  long randomDeadline(long nowNanos) {
    drawTimeout();
    return nextDeadline(nowNanos);
  }

  private void drawTimeout() {
    long spread = timing.maxElectionNanos() - timing.minElectionNanos();
    timeoutNanos = timing.minElectionNanos() + (spread > 0 ? random.nextLong(spread) : 0);
  }

  /**
   * The next deadline, with the timeout that was drawn last. A heartbeat therefore only postpones
   * the deadline, and never needs an earlier timer.
   */
  long nextDeadline(long nowNanos) {
    return holds.backingOff()
        ? NanoTime.later(nowNanos, holds.campaignFromNanos()) + timeoutNanos
        : nowNanos + timeoutNanos;
  }

  // ---- effects

  void emit(Effect effect) {
    outbox.add(effect);
  }

  void publishChanges() {
    Optional<Leader> known = knownLeader();
    if (isBallotDurable()) {
      announceLeader(known);
    }
    if (published.isEmpty() || !isCurrent(published.get(), known)) {
      NodeView view = view();
      published = Optional.of(view);
      emit(new Effect.Publish(view));
    }
  }

  /** Most steps change nothing visible, and make no view. */
  private boolean isCurrent(NodeView view, Optional<Leader> known) {
    return view.matches(role.role(), term(), known, role.lease())
        && view.cluster().matches(publishedConfiguration(), failure, bootstrap.otherFounders());
  }

  void announceLeader() {
    announceLeader(knownLeader());
  }

  private void announceLeader(Optional<Leader> known) {
    if (!known.equals(announcedLeader)) {
      announcedLeader = known;
      emit(new Effect.Announce(new ElectionEvent.LeaderElected(term(), known)));
    }
  }

  private Optional<Leader> knownLeader() {
    return leader.isPresent()
        ? leader.get().toLeader(configuration(), announcedLeader)
        : Optional.empty();
  }

  List<Effect> drain() {
    return outbox.drain();
  }

  // ---- faults

  /** The write has ended, so the effects that waited for it leave. */
  boolean onDurable() {
    return outbox.onDurable();
  }

  /** Ends the node because it cannot go on safely. */
  void fail(String reason) {
    outbox.keepReports();
    failure = Optional.of(reason);
    end(Role.FAILED, Cause.FAILED, reason);
  }

  /**
   * Ends the node. Changes that are not durable are dropped. No other member has seen them, and
   * requests that waited for them are refused.
   */
  void end(Role last, Cause cause, String reason) {
    Role announced = outbox.lastAnnouncedRole().orElse(role.role());
    durable.rollBack();
    outbox.dropHeld();
    replaceRole(new RoleState.Ended(last), cause, reason);
    emit(
        new Effect.Announce(new ElectionEvent.RoleChanged(term(), announced, last, reason), cause));
    forgetLeader();
    publishChanges();
    emit(new Effect.Announce(new ElectionEvent.Stopped(term(), failure)));
  }

  NodeView view() {
    NodeView.Cluster cluster =
        new NodeView.Cluster(publishedConfiguration(), failure, bootstrap.otherFounders());
    return new NodeView(role.role(), term(), knownLeader(), role.lease(), cluster);
  }

  /** A configuration that is not durable is not shown, because a crash would take it back. */
  Configuration publishedConfiguration() {
    boolean isDurable = durable.writesUntil(Parts.CONFIGURATION) == 0;
    return isDurable ? configuration() : durable.durable().configuration();
  }
}
