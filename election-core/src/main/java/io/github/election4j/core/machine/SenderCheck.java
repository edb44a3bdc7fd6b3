/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.ElectionCounters.Refusal;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.ReplyHeader.LeaderHint;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.util.Optional;

/**
 * Decides whose messages count: those from a member of the newest configuration, in its latest
 * incarnation, with the state directory that the configuration records (design, section 3 rule 1,
 * Terms, and section 5).
 *
 * <p>Only a joining member accepts a configuration of an unknown origin. A voter without a live
 * leader also installs the newer configuration of a pre-vote that it refuses, because the only
 * holder of that configuration may be a witness or an ineligible member, which cannot win.
 *
 * <p>A member that was removed while it was down still campaigns, so its peers reply with the
 * configuration that removed it. Without TLS it must first prove its former membership: see {@link
 * #missedItsRemoval}.
 */
final class SenderCheck {

  private final RaftState state;
  private final ConfigurationInstaller installer;
  private final MessageValidator validator;
  private final Warnings warnings;
  private final BootstrapRules bootstrap;
  private final ReplicaRules replicas;
  private final DuplicatePeerCheck duplicatePeerCheck;

  SenderCheck(
      RaftState state,
      ConfigurationInstaller installer,
      Warnings warnings,
      BootstrapRules bootstrap,
      ReplicaRules replicas) {
    this.replicas = replicas;
    this.state = state;
    this.installer = installer;
    validator = new MessageValidator(state);
    this.warnings = warnings;
    this.bootstrap = bootstrap;
    duplicatePeerCheck = new DuplicatePeerCheck(state);
  }

  /**
   * Whether a request is considered at all; {@code GRANTED} if so. It also takes note of the
   * founders' lists.
   */
  Verdict check(PeerRequest request, Input.Caller caller, long nowNanos) {
    Sender sender = request.header().sender();
    if (sender.id().equals(state.self)) {
      warnOfDuplicate(sender, caller);
      return Verdict.NOT_A_MEMBER;
    }
    Optional<Configuration> shown = Configurations.shownIn(request);
    if (shown.isPresent()) {
      replicas.onListShown(sender.id(), shown.get(), nowNanos);
    }
    if (shown.isPresent() && !isOfOurCluster(shown.get())) {
      onOtherFounders(sender.id(), shown.get(), nowNanos);
      if (!isOfOurCluster(shown.get())) {
        return Verdict.FOUNDERS_DIFFER;
      }
    }
    Configuration effective = effectiveConfiguration(request);
    Verdict verdict = checkMembership(sender, effective, caller);
    if (verdict != Verdict.GRANTED) {
      return verdict;
    }
    if (isStretchOfOwnLeader(request)
        || isRefused(sender, validator.validate(request), MessageValidator.promiseIn(request))) {
      return Verdict.IMPLAUSIBLE;
    }
    Verdict duplicate = duplicatePeerCheck.check(sender, nowNanos);
    if (duplicate == Verdict.ANOTHER_ALIVE) {
      warnOfDuplicate(sender, caller);
    }
    if (duplicate != Verdict.GRANTED) {
      return duplicate;
    }
    boolean newer = !effective.equals(state.configuration());
    if (newer && state.isSoleVoter()) {
      installer.rejoin(effective, nowNanos);
    } else if (newer && isEmptyFounderIn(effective)) {
      // Safety: this ends the bootstrap, so it must not depend on whether the request is granted.
      installer.install(effective, nowNanos);
    }
    if (shown.isPresent() && !BootstrapState.isComplete(shown.get())) {
      bootstrap.onRequestWithSameList(request.header());
    }

    return bootstrap.abstains() && BootstrapState.isInProgress(effective)
        ? Verdict.UNAVAILABLE
        : Verdict.GRANTED;
  }

  /** Whether this node still bootstraps, although a cluster has recorded another disk for it. */
  private boolean isEmptyFounderIn(Configuration newer) {
    return BootstrapState.isBeforeFirstElection(state.configuration())
        && BootstrapState.isComplete(newer)
        && !state.isVoterIn(newer);
  }

  /**
   * Records the sender of a request. Its incarnation counts only if the sender is verified and the
   * request is not refused as disruptive. Otherwise a copy of a state directory could silence the
   * real member.
   */
  void recordSender(Sender sender, Input.Caller caller, boolean disruptive) {
    boolean verified = caller.proved() || isIdentified(sender);
    state.recordIncarnation(sender, verified && !disruptive);
  }

  private void onOtherFounders(String peer, Configuration others, long nowNanos) {
    if (!bootstrap.onRequestWithOtherList(peer, others, nowNanos)) {
      warnings.warnUnlessReplica(
          peer, "founders differ", BootstrapMessages.describe(state.configuration(), others, peer));
    }
  }

  /** Takes the other list of founders in a reply, and returns whether there is one. */
  boolean showsOtherFounders(PeerReply reply, long nowNanos) {
    Optional<Configuration> shown = reply.header().hints().configuration();
    boolean others = shown.isPresent() && !isOfOurCluster(shown.get());
    if (others) {
      // Not reported during discovery, where different lists are normal.
      if (!Configurations.isDiscoveryInProgress(state.configuration())) {
        state.emit(new Effect.ReplyRefused(Refusal.OTHER_FOUNDERS));
      }
      bootstrap.onReplyWithOtherList(reply, shown.get(), nowNanos);
    }
    return others;
  }

  void recordAgreement(PeerRequest request, PeerReply reply) {
    bootstrap.onReplyWithSameList(request, reply);
  }

  /** The newer configuration of a request, or ours. */
  Configuration effectiveConfiguration(PeerRequest request) {
    return ifNewer(Configurations.shownIn(request)).orElse(state.configuration());
  }

  /** Installs the newer configuration of a request that is not refused. */
  void installNewer(PeerRequest request, long nowNanos) {
    installNewer(Configurations.shownIn(request), nowNanos);
  }

  /**
   * Whether a reply counts: its sender is a member, or a newer configuration in it names the
   * sender.
   */
  boolean accepts(PeerReply reply) {
    Sender sender = reply.header().sender();
    if (isAnonymous(reply)) {
      return false;
    }
    Optional<ConfigurationMember> member =
        ifNewer(reply.header().hints().configuration())
            .orElse(state.configuration())
            .member(sender.id());
    if (member.isEmpty() && !isMember(sender.id())) {
      return false;
    }
    Optional<Refusal> refusal = refusalOf(reply, member);
    if (refusal.isPresent()) {
      state.emit(new Effect.ReplyRefused(refusal.get()));
    }
    return refusal.isEmpty();
  }

  private Optional<Refusal> refusalOf(PeerReply reply, Optional<ConfigurationMember> member) {
    Sender sender = reply.header().sender();
    if (member.isPresent() && !hasRecordedIdentity(member.get(), sender)) {
      return Optional.of(Refusal.OTHER_DISK);
    }
    if (state.incarnations().isStale(sender)) {
      return Optional.of(Refusal.EARLIER_START);
    }
    return isRefused(sender, validator.validate(reply), promiseIn(reply))
        ? Optional.of(Refusal.IMPLAUSIBLE)
        : Optional.empty();
  }

  /** While a change is not confirmed, members of the old configuration count, too. */
  private boolean isMember(String peer) {
    return state.configuration().names(peer)
        || (state.role() instanceof RoleState.Leader leading
            && leading.change().previous().map(before -> before.names(peer)).orElse(false));
  }

  /** Whether the reply has an {@link #anonymousHeader}, which a peer sends to unknown senders. */
  private static boolean isAnonymous(PeerReply reply) {
    return reply.header().sender().identity() == ConfigurationMember.UNKNOWN_IDENTITY;
  }

  /** Installs the newer configuration of a reply. */
  void installNewer(PeerReply reply, long nowNanos) {
    installNewer(reply.header().hints().configuration(), nowNanos);
  }

  private void installNewer(Optional<Configuration> shown, long nowNanos) {
    if (ifNewer(shown).isEmpty()) {
      return;
    }
    // MessageValidator lets a configuration of its own term reach no other leader than a sole
    // voter.
    if (state.isSoleVoter() && state.role() instanceof RoleState.Leader) {
      installer.rejoin(shown.get(), nowNanos);
    } else {
      installer.install(shown.get(), nowNanos);
    }
  }

  private Optional<Configuration> ifNewer(Optional<Configuration> shown) {
    return shown.isPresent() && isNewer(shown.get()) ? shown : Optional.empty();
  }

  private Verdict checkMembership(Sender sender, Configuration effective, Input.Caller caller) {
    boolean ours = effective.equals(state.configuration());
    if (!ours && !mayIntroduce(sender, effective, caller)) {
      return state.configuration().names(sender.id())
          ? Verdict.WRONG_IDENTITY
          : Verdict.NOT_A_MEMBER;
    }
    Optional<ConfigurationMember> member = effective.member(sender.id());
    if (member.isEmpty()) {
      return Verdict.NOT_A_MEMBER;
    }
    if (!hasRecordedIdentity(member.get(), sender)) {
      return Verdict.WRONG_IDENTITY;
    }
    Optional<Long> newer = state.incarnations().newerThan(sender);
    if (newer.isPresent()) {
      warnOfStale(sender, newer.get(), caller);
      return Verdict.STALE_INCARNATION;
    }
    return Verdict.GRANTED;
  }

  /**
   * Whether a sender may bring a newer configuration (design, section 5 rule 4, Who may bring one).
   * It is a member, has proved its id, or knows this node's own identity, which only members learn.
   * The last case is for a node whose peers were all replaced while it was down.
   */
  private boolean mayIntroduce(Sender sender, Configuration newer, Input.Caller caller) {
    Configuration inForce = state.configuration();
    return !inForce.names(state.self)
        || state.knowsNoPeerIdentity()
        || caller.proved()
        || inForce
            .member(sender.id())
            .filter(member -> hasRecordedIdentity(member, sender))
            .isPresent()
        || newer.member(state.self).filter(this::provesOwnIdentity).isPresent();
  }

  /**
   * Whether a former member does not know of its removal. It proves its membership by this node's
   * identity in the older configuration that it shows.
   */
  boolean missedItsRemoval(PeerRequest request) {
    return Configurations.shownIn(request)
        .filter(shown -> isOlder(shown) && shown.names(request.header().sender().id()))
        .flatMap(shown -> shown.member(state.self))
        .filter(this::provesOwnIdentity)
        .isPresent();
  }

  private boolean provesOwnIdentity(ConfigurationMember self) {
    return isSecret(self) && self.identity() == state.sender().identity();
  }

  /** Whether the sender has the identity that the configuration in force records. */
  private boolean isIdentified(Sender sender) {
    Optional<ConfigurationMember> member = state.configuration().member(sender.id());
    return member.isPresent()
        && isSecret(member.get())
        && member.get().identity() == sender.identity();
  }

  /** Whether the member's identity proves anything. That of volatile votes is a public constant. */
  private static boolean isSecret(ConfigurationMember member) {
    return member.isIdentified() && member.identity() != ConfigurationMember.VOLATILE_IDENTITY;
  }

  private void warnOfStale(Sender sender, long known, Input.Caller caller) {
    warnings.warnOnceFor(
        sender.id(),
        "incarnation ",
        Long.toString(known),
        "Messages of member '%s' from %s are refused: they carry restart number %d, but restart number %d was already seen (member address: %s). An older process still runs, or its state directory is a copy. Stop that process."
            .formatted(
                sender.id(),
                caller.address(),
                sender.incarnation(),
                known,
                addressOf(sender.id())));
  }

  private void warnOfDuplicate(Sender sender, Input.Caller caller) {
    warnings.warnOnce(
        sender.id(),
        "twin",
        "A second process uses the member id '%s'. Its messages from %s are refused, because the member at %s is still running. Stop the second process. Never start a member on a copy of a state directory."
            .formatted(sender.id(), caller.address(), addressOf(sender.id())));
  }

  void warnOfSecondLeader(RequestHeader header, String first) {
    warnings.warnOnce(
        header.sender().id(),
        "second leader",
        "Member '%s' claims to lead term %d, which '%s' leads, so its heartbeats are refused. A voter has voted twice: check for a lost or copied state directory, and for volatile votes."
            .formatted(header.sender().id(), header.term(), first));
  }

  private String addressOf(String id) {
    return state
        .configuration()
        .member(id)
        .map(ConfigurationMember::address)
        .orElse("an unknown address");
  }

  /**
   * Whether the sender has the recorded identity, if there is one; warns if it has another. Safety:
   * a member with a new state directory has forgotten its votes and could vote twice.
   */
  boolean hasRecordedIdentity(ConfigurationMember member, Sender sender) {
    boolean known = !member.isIdentified() || member.identity() == sender.identity();
    if (!known && sender.identity() != ConfigurationMember.UNKNOWN_IDENTITY) {
      warnings.warnUnlessReplica(
          sender.id(),
          "identity",
          "The vote of member '%1$s' does not count: its state directory is not the one on record. Attach its original disk (never a backup), or run 'election members replace %1$s %1$s=HOST:PORT'"
              .formatted(sender.id()));
    }
    return known;
  }

  /**
   * Whether a configuration replaces ours. A replaceable discovered list never does: each founder
   * discovers its own, and could otherwise get back a list that it has given up. Safety: a node
   * that knows of a cluster takes no list of founders, or it would help them to bootstrap a second
   * one.
   */
  private boolean isNewer(Configuration configuration) {
    return BootstrapState.isOutdated(state.configuration(), configuration)
        && replicas.mayTake(configuration)
        && !DiscoveredBootstrap.isReplaceable(configuration)
        && !(state.bootstrap().yielded() && BootstrapState.isBeforeFirstElection(configuration));
  }

  /**
   * Founders with different lists are different clusters, also after later changes. A joining node
   * accepts any.
   */
  boolean isOfOurCluster(Configuration theirs) {
    Configuration ours = state.configuration();
    return ours.origin() == theirs.origin()
        || ours.equals(Configuration.NONE)
        || Configurations.areSameFounders(ours, theirs);
  }

  /**
   * The reply header for an unknown sender: the verdict, the term and the leader. Identities and
   * addresses are withheld, because on a plain connection an outsider could use them to pose as a
   * member.
   */
  ReplyHeader anonymousHeader(PeerRequest request, Verdict verdict, long nowNanos) {
    // The incarnation is shown only during the bootstrap, so that founders can discard stale
    // replies. A founder takes its absence for an existing cluster.
    long incarnation = bootstrap.isInProgress() ? state.sender().incarnation() : 0;
    Sender anonymous = new Sender(state.self, incarnation, ConfigurationMember.UNKNOWN_IDENTITY);
    return new ReplyHeader(
        anonymous,
        state.term(),
        request.header().round(),
        verdict,
        new Hints(
            leaderHint(nowNanos),
            bootstrap.configurationForRefusal(request, verdict),
            Optional.empty()));
  }

  /**
   * Only a leader that this node has just heard itself. Otherwise a node that has noticed the loss
   * of the leader would learn of it again from one that has not (design, section 3 rule 4,
   * Pre-vote).
   */
  private Optional<LeaderHint> leaderHint(long nowNanos) {
    return state
        .leader()
        .filter(contact -> state.isLeaderAlive(nowNanos))
        .map(contact -> new LeaderHint(contact.term(), contact.id()));
  }

  /**
   * The reply header for a member, with hints of the leader, configuration and incarnation that it
   * may not know.
   */
  ReplyHeader header(PeerRequest request, Verdict verdict, long nowNanos) {
    // A granted heartbeat needs no hint, so one that names the leader says that this node is not
    // eligible. Earlier releases ignore it (design, section 6 rule 10, Eligibility).
    boolean declines = request instanceof PeerRequest.Heartbeat && !state.isEligible();
    Optional<LeaderHint> leader =
        verdict == Verdict.GRANTED && !declines ? Optional.empty() : leaderHint(nowNanos);
    boolean behind =
        switch (request) {
          case PeerRequest.PreVoteRequest preVote -> isOlder(preVote.configuration());
          case PeerRequest.VoteRequest vote -> isOlder(vote.configuration());
          case PeerRequest.Heartbeat heartbeat ->
              state.configuration().id().isNewerThan(heartbeat.configurationId());
          case PeerRequest.TimeoutNow ignored -> false;
        };
    Optional<Configuration> newer = behind ? Optional.of(state.configuration()) : Optional.empty();
    Optional<Long> incarnation =
        verdict == Verdict.STALE_INCARNATION
            ? state.incarnations().newerThan(request.header().sender())
            : Optional.empty();
    boolean noHints = leader.isEmpty() && newer.isEmpty() && incarnation.isEmpty();
    Hints hints = noHints ? Hints.NONE : new Hints(leader, newer, incarnation);
    return new ReplyHeader(state.sender(), state.term(), request.header().round(), verdict, hints);
  }

  boolean isOlder(Configuration configuration) {
    return state.configuration().id().isNewerThan(configuration.id());
  }

  /**
   * Whether the leader that this node follows tries a promise above its limit. That needs no
   * warning, because the leader goes on with a shorter one (design, section 7 rule 6, Refusals).
   */
  private boolean isStretchOfOwnLeader(PeerRequest request) {
    return request instanceof PeerRequest.Heartbeat heartbeat
        && validator.isTooLong(heartbeat)
        && state.isLeader(request.header().sender().id())
        && state.leader().orElseThrow().heard();
  }

  private static long promiseIn(PeerReply reply) {
    return reply instanceof PeerReply.VoteReply vote ? vote.remainingPromiseNanos() : 0;
  }

  /** A correct member with longer times names long promises too, so they have their own warning. */
  private boolean isRefused(Sender sender, Optional<String> error, long promiseNanos) {
    if (error.isPresent() && error.equals(validator.validatePromise(promiseNanos))) {
      warnings.warnOnce(
          sender.id(),
          "long promise",
          "Member '%s' uses longer timeouts than this member accepts, which is safe but can slow a failover: %s."
              .formatted(sender.id(), error.get()));
    } else if (error.isPresent()) {
      warnings.warnOnce(
          sender.id(),
          "implausible",
          "Refused an invalid message from member '%s': %s.".formatted(sender.id(), error.get()));
    }
    return error.isPresent();
  }
}
