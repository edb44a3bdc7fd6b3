/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.core.machine.BootstrapState.Disagreement;
import io.github.election4j.core.machine.BootstrapState.Ground;
import io.github.election4j.core.machine.RoleState.Candidate;
import io.github.election4j.core.machine.RoleState.Leader;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The rules for a cluster's first election. Safety: founders with different member lists could
 * elect two leaders in one term, so they compare lists before a leader becomes active (design,
 * section 5 rule 12, Founders agree).
 */
final class BootstrapRules {

  /**
   * After its first start a founder waits this many heartbeat intervals before it votes, so that it
   * hears an existing leader that already names it.
   */
  private static final int LISTENING_HEARTBEATS = 2;

  /**
   * A transport that could not reach a member tries again within this time ({@link
   * io.github.election4j.spi.Transport}).
   */
  private static final long RECONNECT_NANOS = 500_000_000;

  private static final String DIFFER = "founders ";

  private final RaftState state;
  private final StepDown stepDown;
  private final DiscoveredBootstrap discoveredBootstrap;
  private final Warnings warnings;

  BootstrapRules(
      RaftState state,
      StepDown stepDown,
      DiscoveredBootstrap discoveredBootstrap,
      Warnings warnings) {
    this.state = state;
    this.stepDown = stepDown;
    this.discoveredBootstrap = discoveredBootstrap;
    this.warnings = warnings;
  }

  /** Whether no quorum is known to have confirmed the first configuration. */
  boolean isOpen() {
    return BootstrapState.isOpen(state.configuration()) && !state.durable.isStaging();
  }

  /** Whether this node abstains because of another list. */
  boolean isAside() {
    return !state.bootstrap().disagreements().isEmpty()
        && state.bootstrap().disagreements().values().stream().anyMatch(this::keepsAside);
  }

  /**
   * Whether a disagreement makes this node abstain. It does not if both lists were discovered:
   * discovery runs again, and a winner needs every founder on its list anyway.
   */
  private boolean keepsAside(Disagreement disagreement) {
    return !BootstrapState.isGathered(state.configuration())
        || !BootstrapState.isGathered(disagreement.list());
  }

  /**
   * Whether a won pre-vote may lead to a candidacy. A discovered list needs the agreement of all
   * its founders, or a candidate could bind them to a list that others have replaced. In term 0 the
   * first record must be durable too: until then no reply leaves, so an existing leader may not
   * have shown itself.
   */
  boolean letCampaign() {
    boolean answers = state.term() > 0 || state.isBallotDurable();
    return answers
        && !isAside()
        && (!DiscoveredBootstrap.isReplaceable(state.configuration()) || haveAllAgreed());
  }

  /**
   * Before a new pre-vote, forgets who agreed to a discovered list, because a founder may have
   * replaced its list since.
   */
  void askAnew() {
    if (DiscoveredBootstrap.isReplaceable(state.configuration())) {
      state.setBootstrap(state.bootstrap().withNobodyAgreed());
    }
  }

  /** Whether this node is one of several founders, and all have shown the same list. */
  boolean haveMet() {
    return isOpen() && !isAside() && !state.isSoleVoter() && haveAllAgreed();
  }

  /** How long a founder listens after its first start; 0 if it need not. */
  long listeningNanos() {
    return isOpen() ? LISTENING_HEARTBEATS * state.settings.timing().heartbeatNanos() : 0;
  }

  /**
   * How long a lone founder listens in addition to an election timeout; 0 for other nodes. It may
   * have lost its record of a larger cluster, whose leader needs time to reconnect.
   */
  long listeningAloneNanos() {
    return state.term() == 0 && state.isSoleVoter() ? RECONNECT_NANOS : 0;
  }

  /** Forgets outdated lists, and all of them when the first configuration is confirmed. */
  void forget(long nowNanos) {
    BootstrapState now = state.bootstrap();
    state.setBootstrap(isOpen() ? now.at(nowNanos) : now.withoutList());
  }

  // ---- lists of others

  /**
   * Handles a request with a different list. Returns whether that list concerns this node: the
   * bootstrap is in progress, and either list names the other's owner.
   */
  boolean meets(String peer, Configuration theirs, long nowNanos) {
    boolean named = state.configuration().names(peer);
    if (!isOpen() || !(named || theirs.names(state.self))) {
      return false;
    }
    differ(peer, theirs, named ? Ground.MEMBER : Ground.STRANGER, nowNanos);
    return true;
  }

  /** Handles a reply that carries a different list: the peer's own, or one that it passes on. */
  void isTold(PeerReply reply, Configuration theirs, long nowNanos) {
    Sender sender = reply.header().sender();
    // A bootstrapped cluster hides its incarnations from non-members, so NO_START is not stale.
    boolean stale =
        sender.incarnation() != Incarnations.NO_START && state.incarnations().isStale(sender);
    if (isOpen() && !stale) {
      boolean own = reply.header().verdict() == Verdict.FOUNDERS_DIFFER;
      differ(sender.id(), theirs, own ? Ground.MEMBER : Ground.PASSED_ON, nowNanos);
    }
  }

  private void differ(String peer, Configuration theirs, Ground ground, long nowNanos) {
    if (ground != Ground.PASSED_ON && discoveredBootstrap.yieldsTo(peer, theirs, nowNanos)) {
      return;
    }
    Optional<Disagreement> known =
        Optional.ofNullable(state.bootstrap().disagreements().get(peer))
            .filter(before -> before.list().origin() == theirs.origin());
    String differences =
        known
            .map(Disagreement::differences)
            .orElseGet(() -> BootstrapMessages.between(state.configuration(), theirs));
    long until = nowNanos + 2 * state.settings.timing().maxElectionNanos();
    Disagreement disagreement = new Disagreement(theirs, differences, ground, until);
    state.setBootstrap(state.bootstrap().with(peer, disagreement));
    if (known.isEmpty() && keepsAside(disagreement)) {
      warnings.once(
          peer,
          DIFFER + theirs.origin(),
          BootstrapMessages.warning(differences, peer, ground, theirs));
      standDown(nowNanos);
    }
  }

  private void standDown(long nowNanos) {
    if (state.role() instanceof Candidate || state.role() instanceof Leader) {
      stepDown.stepDown(
          nowNanos, Cause.FOUNDERS_DIFFER, "the founders were given different members");
    }
  }

  /** A member has shown our list in a request. */
  void agrees(String peer) {
    if (isOpen()) {
      settle(peer, state.bootstrap().withAgreed(peer));
    }
  }

  /** Records that a peer agrees with our list, given a reply that carries no different one. */
  void answers(PeerRequest request, PeerReply reply) {
    // This node may have replaced its discovered list since it sent the request.
    Optional<Configuration> shown = listIn(request);
    boolean ours = shown.isPresent() && shown.get().origin() == state.configuration().origin();
    if (ours && isOpen()) {
      String peer = reply.header().sender().id();
      BootstrapState now = state.bootstrap().withNonePassedOn(peer);
      boolean judged =
          reply.header().verdict() != Verdict.UNAVAILABLE
              && reply.header().verdict() != Verdict.FOUNDERS_DIFFER;
      settle(peer, judged ? now.withAgreed(peer) : now);
    }
  }

  private void settle(String peer, BootstrapState now) {
    if (now.disagreements().size() < state.bootstrap().disagreements().size()) {
      warnings.settle(peer, DIFFER);
    }
    state.setBootstrap(now);
  }

  static Optional<Configuration> listIn(PeerRequest request) {
    return switch (request) {
      case PeerRequest.PreVoteRequest preVote -> Optional.of(preVote.configuration());
      case PeerRequest.VoteRequest vote -> Optional.of(vote.configuration());
      case PeerRequest.Heartbeat heartbeat -> heartbeat.configuration();
      case PeerRequest.TimeoutNow ignored -> Optional.empty();
    };
  }

  /**
   * The list to attach to a refusal: ours for a peer with a different one, or the conflicting one
   * for a peer that shares ours and must abstain too.
   */
  Optional<Configuration> listFor(PeerRequest request, Verdict verdict) {
    return switch (verdict) {
      case FOUNDERS_DIFFER ->
          ownFor(request)
              .map(BootstrapRules::withoutIdentities)
              .map(list -> isOpen() ? list : withoutAddresses(list));
      case UNAVAILABLE -> firstMet().map(BootstrapRules::withoutIdentities);
      default -> Optional.empty();
    };
  }

  /** Only members, and peers that name this node as one, learn our members. */
  private Optional<Configuration> ownFor(PeerRequest request) {
    Configuration ours = state.configuration();
    boolean concerned =
        ours.names(request.header().sender().id())
            || listIn(request).filter(theirs -> theirs.names(state.self)).isPresent();
    return concerned ? Optional.of(ours) : Optional.empty();
  }

  /**
   * The first conflicting list that this node has seen first-hand. If it passed on second-hand
   * ones, two founders could make each other abstain forever.
   */
  private Optional<Configuration> firstMet() {
    return state.bootstrap().disagreements().values().stream()
        .filter(disagreement -> disagreement.ground() != Ground.PASSED_ON)
        .map(Disagreement::list)
        .findFirst();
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

  /**
   * Whether the bootstrap allows a leader to become active. With a configured list, all founders
   * have shown the same one, or have had the longest election timeout to show another. A discovered
   * list must be durable at all its members.
   */
  boolean letBegin(Leader leading, long nowNanos) {
    if (!isOpen()) {
      return true;
    }
    OptionalLong until = waitUntil(leading.tenure().start().electedAtNanos());
    return until.isEmpty()
        ? discoveredBootstrap.isKeptByAll(leading)
        : haveAllAgreed() || NanoTime.isDue(until.getAsLong(), nowNanos);
  }

  /** When a leader stops waiting for the founders. Empty for a discovered list, which needs all. */
  OptionalLong waitUntil(long electedAtNanos) {
    return BootstrapState.isGathered(state.configuration())
        ? OptionalLong.empty()
        : OptionalLong.of(electedAtNanos + state.settings.timing().maxElectionNanos());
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
