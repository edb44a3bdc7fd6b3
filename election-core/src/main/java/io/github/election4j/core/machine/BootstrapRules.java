/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.core.machine.BootstrapState.Disagreement;
import io.github.election4j.core.machine.RoleState.Candidate;
import io.github.election4j.core.machine.RoleState.Leader;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The rules for a cluster's first election (design, section 5 rule 12, Bootstrap). Safety: a
 * founder may have lost its record of a cluster that still runs, or have another list than its
 * peers. So it neither votes nor campaigns before it has asked them.
 *
 * <ul>
 *   <li><b>Answers.</b> A founder asks every listed or discovered address. A peer has a cluster if
 *       it refuses the founder's identity or membership, or presents a later configuration. When
 *       all peers have presented the founder's list, the highest in rank campaigns at once, and
 *       each lower rank three heartbeat intervals later. Among replicas, the proposer goes first.
 *   <li><b>Calls from an existing cluster.</b> Members that joined later are on no founder's list,
 *       so they must call the founder. A member sends its configuration at once to a peer that
 *       reconnects, and a leader also sends it to a peer that replies without its recorded
 *       identity. Otherwise a leader calls a silent member once per shortest election timeout,
 *       which may be stretched. A call comes too late if, for example, the JVM's DNS cache (30 s by
 *       default) still has the founder's old address.
 *   <li><b>The contact wait</b> ({@link MachineSettings#contactWaitNanos}) begins when the first
 *       record is durable, and does not count pauses of the process.
 *   <li><b>A wrong list</b> can be corrected by a restart. The new list replaces an unconfirmed
 *       list, and the vote and the promises stay. A cluster of another origin therefore ends a
 *       listed founder's bootstrap only if it names that founder. Otherwise it counts as another
 *       list.
 *   <li><b>The bootstrap ends</b> when a quorum has confirmed the first version of the
 *       configuration, and an active leader writes the next version. From then on, other lists are
 *       refused and reported.
 * </ul>
 */
final class BootstrapRules {

  private static final String WARNING_SUBJECT = "founders ";

  private final RaftState state;
  private final StepDown stepDown;
  private final DiscoveredBootstrap discoveredBootstrap;
  private final ConfigurationInstaller installer;
  private final Warnings warnings;

  /**
   * When the wait for missing answers ends. Empty before the first write, and after an election.
   */
  private OptionalLong waitEndNanos = OptionalLong.empty();

  BootstrapRules(
      RaftState state,
      StepDown stepDown,
      DiscoveredBootstrap discoveredBootstrap,
      ConfigurationInstaller installer,
      Warnings warnings) {
    this.installer = installer;
    this.state = state;
    this.stepDown = stepDown;
    this.discoveredBootstrap = discoveredBootstrap;
    this.warnings = warnings;
  }

  /** Whether no quorum is known to have confirmed the first configuration. */
  boolean isInProgress() {
    return BootstrapState.isInProgress(state.configuration()) && !state.durable.isStaging();
  }

  /** Whether this node abstains because of another list. */
  boolean abstains() {
    return !state.bootstrap().disagreements().isEmpty()
        && state.bootstrap().disagreements().values().stream().anyMatch(this::requiresAbstention);
  }

  /**
   * Whether a disagreement makes this node abstain. It does not if both lists were discovered:
   * discovery runs again, and a winner needs every founder on its list anyway.
   */
  private boolean requiresAbstention(Disagreement disagreement) {
    return !BootstrapState.isDiscovered(state.configuration())
        || !BootstrapState.isDiscovered(disagreement.list());
  }

  /**
   * Begins the wait for answers at the first write of this process. Until then no request or reply
   * leaves, so an existing cluster cannot have shown itself.
   */
  void onDurable(long nowNanos) {
    if (BootstrapState.hasElectedLeader(state.configuration())) {
      waitEndNanos = OptionalLong.empty();
    } else if (waitEndNanos.isEmpty()) {
      waitEndNanos = OptionalLong.of(nowNanos + state.settings.contactWaitNanos());
    }
  }

  /** Safety: a paused process reads no call of its cluster, so a pause is no part of the wait. */
  void onPaused(long pauseNanos) {
    if (waitEndNanos.isPresent()) {
      waitEndNanos = OptionalLong.of(waitEndNanos.getAsLong() + pauseNanos);
    }
  }

  /**
   * Whether this node must not help to elect the first leader of a given list yet: not all founders
   * have shown that list, and the wait for them is not over. A sole voter has nobody to ask, and
   * always waits. A discovered list has no such wait, because its winner needs all its members.
   */
  boolean awaitsAnswers(Configuration list, long nowNanos) {
    return BootstrapState.isBeforeFirstElection(list)
        && !BootstrapState.isDiscovered(list)
        && !allFoundersAgree()
        && (waitEndNanos.isEmpty() || !NanoTime.isDue(waitEndNanos.getAsLong(), nowNanos));
  }

  /**
   * Whether a won pre-vote may lead to a candidacy. A discovered list needs the agreement of all
   * its founders, or a candidate could bind them to a list that others have replaced.
   */
  boolean allowsCampaign(long nowNanos) {
    return !abstains()
        && !awaitsAnswers(state.configuration(), nowNanos)
        && (!DiscoveredBootstrap.isReplaceable(state.configuration()) || haveAllAgreed());
  }

  /**
   * Before a new pre-vote, forgets who agreed to a discovered list, because a founder may have
   * replaced its list since.
   */
  void resetAgreement() {
    if (DiscoveredBootstrap.isReplaceable(state.configuration())) {
      state.setBootstrap(state.bootstrap().withNobodyAgreed());
    }
  }

  /** Whether this node is one of several founders, and all have shown the same list. */
  boolean allFoundersAgree() {
    return isInProgress() && !abstains() && !state.isSoleVoter() && haveAllAgreed();
  }

  /** Forgets the lists of the others when the first configuration is confirmed. */
  void forgetListsIfOver() {
    if (!isInProgress()) {
      state.setBootstrap(state.bootstrap().cleared());
    }
  }

  // ---- existing clusters

  /**
   * Takes any reply, also an anonymous one, after the other rules have seen it. Safety: one reply
   * that shows a cluster ends this node's bootstrap, however many founders agree with it.
   */
  void onAnswer(String peer, ReplyHeader reply, long nowNanos) {
    boolean mayBootstrap =
        BootstrapState.isBeforeFirstElection(state.configuration())
            || discoveredBootstrap.isAsking(peer);
    if (!mayBootstrap) {
      return;
    }
    Optional<String> evidence = evidenceOfCluster(peer, reply);
    if (evidence.isPresent()) {
      waitToJoin(peer, evidence.get(), nowNanos);
    } else {
      discoveredBootstrap.onAnswer(peer, reply, nowNanos);
    }
  }

  /**
   * How a refusal shows that the peer has a cluster. A member hides its incarnation once its
   * bootstrap is over. In an earlier release, a member without a configuration also replies {@code
   * NOT_A_MEMBER} to a discovered list, but names no leader.
   */
  private Optional<String> evidenceOfCluster(String peer, ReplyHeader reply) {
    return switch (reply.verdict()) {
      case WRONG_IDENTITY -> Optional.of("knows this member with another " + state.storage);
      case NOT_A_MEMBER ->
          Optional.of("does not list this member")
              .filter(
                  text ->
                      reply.hints().leader().isPresent()
                          || (reply.term() > 0
                              && !Configurations.allowsDiscovery(state.configuration())));
      case FOUNDERS_DIFFER ->
          Optional.of("has other members")
              .filter(
                  text ->
                      discoveredBootstrap.isAsking(peer)
                          && reply.sender().incarnation() == Incarnations.UNKNOWN);
      default -> Optional.empty();
    };
  }

  /** Drops this node's list for good, so that it can only be added to the cluster of a peer. */
  private void waitToJoin(String peer, String evidence, long nowNanos) {
    warnings.warnUnlessReplica(
        peer, "yielded", BootstrapMessages.waitsToJoin(state.self, peer, evidence));
    state.setBootstrap(BootstrapState.YIELDED);
    if (!state.configuration().equals(Configuration.NONE)) {
      installer.replaceFirst(Configuration.NONE, nowNanos);
    }
  }

  // ---- lists of others

  /**
   * Handles a request with a different list. Returns whether that list has changed anything: its
   * owner is on our list, or has a cluster that names this node. An owner that only names this node
   * abstains by itself when it gets the refusal.
   */
  boolean onRequestWithOtherList(String peer, Configuration theirs, long nowNanos) {
    boolean named = state.configuration().names(peer);
    if (!isInProgress() || !(named || theirs.names(state.self))) {
      return false;
    }
    if (givesWayTo(peer, theirs, nowNanos)) {
      return true;
    }
    if (named) {
      recordDisagreement(peer, theirs, nowNanos);
    }
    return named;
  }

  /**
   * Handles a reply that carries a different list. With another verdict than {@code
   * FOUNDERS_DIFFER} it is not the peer's own, but one that an earlier release passes on.
   */
  void onReplyWithOtherList(PeerReply reply, Configuration theirs, long nowNanos) {
    Sender sender = reply.header().sender();
    // A bootstrapped cluster hides its incarnations from non-members, so UNKNOWN is not stale.
    boolean stale =
        sender.incarnation() != Incarnations.UNKNOWN && state.incarnations().isStale(sender);
    boolean own = reply.header().verdict() == Verdict.FOUNDERS_DIFFER;
    if (isInProgress() && own && !stale && !givesWayTo(sender.id(), theirs, nowNanos)) {
      recordDisagreement(sender.id(), theirs, nowNanos);
    }
  }

  private void recordDisagreement(String peer, Configuration theirs, long nowNanos) {
    Disagreement known = state.bootstrap().disagreements().get(peer);
    if (known != null && known.list().origin() == theirs.origin()) {
      return;
    }
    String differences = BootstrapMessages.describeDifferences(state.configuration(), theirs);
    Disagreement disagreement = new Disagreement(theirs, differences);
    state.setBootstrap(state.bootstrap().with(peer, disagreement));
    if (requiresAbstention(disagreement)) {
      warnings.warnOnceFor(
          peer,
          WARNING_SUBJECT,
          String.valueOf(theirs.origin()),
          BootstrapMessages.warning(differences, peer, theirs));
      stepDownIfCandidateOrLeader(nowNanos);
    }
  }

  /**
   * Drops a list without a leader for one that has had a leader, and returns whether it did. A
   * given list gives way only to a bootstrapped cluster that names this node: otherwise its address
   * for the peer may be mistyped, and the user must be able to correct it.
   */
  private boolean givesWayTo(String peer, Configuration theirs, long nowNanos) {
    Configuration ours = state.configuration();
    if (BootstrapState.hasElectedLeader(ours) || !BootstrapState.hasElectedLeader(theirs)) {
      return false;
    }
    boolean named = theirs.names(state.self);
    boolean discovered = BootstrapState.isDiscovered(ours);
    if (BootstrapState.isComplete(theirs) && (named || discovered)) {
      String differences = BootstrapMessages.describeDifferences(ours, theirs);
      waitToJoin(peer, "has a different list: " + differences, nowNanos);
    } else if (named && discovered) {
      // Not for good: their winner may crash before any disk has its list.
      installer.replaceFirst(Configuration.NONE, nowNanos);
    }
    return state.configuration().equals(Configuration.NONE);
  }

  private void stepDownIfCandidateOrLeader(long nowNanos) {
    if (state.role() instanceof Candidate || state.role() instanceof Leader) {
      stepDown.stepDown(
          nowNanos, Cause.FOUNDERS_DIFFER, "the initial members were given different lists");
    }
  }

  /** A member has shown our list in a request. */
  void onRequestWithSameList(RequestHeader request) {
    if (isInProgress()) {
      recordAgreement(request.sender().id());
      if (state.replica) {
        // The first term must be above that of every founder (design, section 8 rule 6).
        state.recordSeenTerm(request.term());
      }
    }
  }

  /** Records that a peer agrees with our list, given a reply that carries no different one. */
  void onReplyWithSameList(PeerRequest request, PeerReply reply) {
    // This node may have replaced its discovered list since it sent the request.
    Optional<Configuration> shown = Configurations.shownIn(request);
    boolean ours = shown.isPresent() && shown.get().origin() == state.configuration().origin();
    boolean agreed =
        switch (reply.header().verdict()) {
          case UNAVAILABLE, FOUNDERS_DIFFER, NOT_A_MEMBER, WRONG_IDENTITY -> false;
          default -> true;
        };
    if (ours && agreed && isInProgress()) {
      recordAgreement(reply.header().sender().id());
    }
  }

  private void recordAgreement(String peer) {
    if (state.bootstrap().disagreements().containsKey(peer)) {
      warnings.clear(peer, WARNING_SUBJECT);
    }
    state.setBootstrap(state.bootstrap().withAgreed(peer));
  }

  /** The list to attach to the refusal of a peer that has a different one. */
  Optional<Configuration> configurationForRefusal(PeerRequest request, Verdict verdict) {
    return verdict == Verdict.FOUNDERS_DIFFER
        ? ownConfigurationFor(request)
            .map(BootstrapRules::withoutIdentities)
            .map(list -> isInProgress() ? list : withoutAddresses(list))
        : Optional.empty();
  }

  /** Only members, and peers that name this node as one, learn our members. */
  private Optional<Configuration> ownConfigurationFor(PeerRequest request) {
    Configuration ours = state.configuration();
    boolean concerned =
        ours.names(request.header().sender().id())
            || Configurations.shownIn(request)
                .filter(theirs -> theirs.names(state.self))
                .isPresent();
    return concerned ? Optional.of(ours) : Optional.empty();
  }

  /** Strips the addresses, because after the bootstrap the peer may not be a member. */
  private static Configuration withoutAddresses(Configuration list) {
    return list.mapMembers(
        member ->
            new ConfigurationMember(
                member.id(), "", member.priority(), member.voter(), member.identity()));
  }

  /** A peer with another list must not learn the identities of our state directories. */
  private static Configuration withoutIdentities(Configuration list) {
    return list.mapMembers(member -> member.withIdentity(ConfigurationMember.UNKNOWN_IDENTITY));
  }

  // ---- the winner

  /** Whether the bootstrap allows a leader to become active. */
  boolean allowsActivation(Leader leading) {
    return !isInProgress()
        || !BootstrapState.isDiscovered(state.configuration())
        || discoveredBootstrap.isDurableAtAll(leading);
  }

  private boolean haveAllAgreed() {
    for (ConfigurationMember member : state.configuration().members()) {
      boolean other = !member.id().equals(state.self);
      if (other && !state.bootstrap().agreed().contains(member.id())) {
        return false;
      }
    }
    return true;
  }
}
