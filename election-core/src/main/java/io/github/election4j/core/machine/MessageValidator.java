/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Activation;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Sender;
import java.util.Optional;

/**
 * Refuses values that no correct member sends. A term never goes back and a promise must be kept,
 * so an implausible message changes nothing (design, section 3 rule 8, Bounds).
 *
 * <p>Such a message is refused as {@code IMPLAUSIBLE}, and causes one warning per sender. The
 * limits are:
 *
 * <ul>
 *   <li><b>Term:</b> the receiver's term, plus a millionth of the terms left in its {@link Era}. So
 *       a few messages cannot exhaust the era, and even constant elections need two days to reach
 *       the limit. A member that may still meet a first term from the clock allows half of the era.
 *   <li><b>Last term of an era:</b> neither adopted nor begun, because the next era must be above
 *       it.
 *   <li><b>Era:</b> the receiver's era, because only a recovery begins another. {@link #isJoining}
 *       has the exceptions.
 *   <li><b>Promise,</b> requested or reported: twice the receiver's longest election timeout at the
 *       ceiling, or a faulty voter could delay the winner. A reported promise of 2 s is always
 *       allowed.
 *   <li><b>Incarnation:</b> 2^20 above the last known incarnation, or 2^40 with volatile votes. Any
 *       number up to 2^42 is allowed, because a peer may use a clock in milliseconds.
 *   <li><b>Term of a configuration:</b> the term of its sender.
 * </ul>
 */
final class MessageValidator {

  /** A process that starts once a second reaches this in twelve days. */
  private static final long MAX_MISSED_INCARNATIONS = 1L << 20;

  /** A million changes of members while one member is away are implausible. */
  private static final long MAX_MISSED_CHANGES = 1L << 20;

  /**
   * A member with volatile votes has no record of its last incarnation, and draws one below 2^40.
   */
  private static final long MAX_RANDOM_INCARNATION = 1L << 40;

  private final RaftState state;

  MessageValidator(RaftState state) {
    this.state = state;
  }

  /** Returns why a request is implausible, or empty if it is plausible. */
  Optional<String> validate(PeerRequest request) {
    long term = request.header().term();
    Optional<String> senderError =
        first(validateTerm(term), validateIncarnation(request.header().sender()));
    return first(
        senderError,
        switch (request) {
          case PeerRequest.PreVoteRequest preVote ->
              first(
                  validateTerm(preVote.proposedTerm()),
                  validate(preVote.configuration().id(), term));
          case PeerRequest.VoteRequest vote ->
              // A candidate begins its term, so no configuration of that term exists.
              first(
                  validatePromise(vote.promiseNanos()),
                  validate(vote.configuration().id(), term - 1));
          case PeerRequest.Heartbeat heartbeat ->
              first(
                  validatePromise(heartbeat.promiseNanos()),
                  validate(heartbeat.configurationId(), term));
          case PeerRequest.TimeoutNow ignored -> Optional.empty();
        });
  }

  /** Returns why a reply is implausible, or empty if it is plausible. */
  Optional<String> validate(PeerReply reply) {
    long term = reply.header().term();
    Optional<Long> ownIncarnation = reply.header().hints().incarnation();
    Optional<Configuration> shown = reply.header().hints().configuration();
    Optional<String> senderError =
        first(validateTerm(term), validateIncarnation(reply.header().sender()));
    Optional<String> ownIncarnationError =
        ownIncarnation.isPresent()
            ? validateOwnIncarnation(ownIncarnation.get())
            : Optional.empty();
    Optional<String> promiseError =
        reply instanceof PeerReply.VoteReply vote
            ? validateRemainingPromise(vote)
            : Optional.empty();
    Optional<String> configurationError =
        shown.isPresent() ? validate(shown.get().id(), term) : Optional.empty();
    return first(first(senderError, ownIncarnationError), first(promiseError, configurationError));
  }

  private static Optional<String> first(Optional<String> one, Optional<String> other) {
    return one.isPresent() ? one : other;
  }

  private Optional<String> validateTerm(long term) {
    long own = state.term();
    if (isJoining()) {
      return Optional.empty();
    }
    if (!Era.isSame(term, own)) {
      return Optional.of(
          "term %d and this member's term %d are from different eras: 'election recover' was run for only one of the two members"
              .formatted(term, own));
    }
    long highest =
        Era.highestPlausible(state.mayMeetClockTerm() ? Math.max(own, Era.MAX_CLOCK_TERM) : own);
    return term <= highest
        ? Optional.empty()
        : Optional.of(
            "term %d is too far above term %d of this member; expected at most %d"
                .formatted(term, own, highest));
  }

  /**
   * A joining node adopts the era of its cluster. So does a node that is alone, because it may have
   * lost its disk, and its cluster may have been recovered. A node with cofounders is not alone
   * after such a loss. It must keep its era, or a forged configuration could lead it into the last
   * one.
   */
  private boolean isJoining() {
    return state.configuration().id().equals(ConfigurationId.NONE)
        || (state.isSoleVoter() && state.knowsNoPeerIdentity() && !state.hasCofounders);
  }

  /**
   * No member holds a configuration of a later term than its own (design, section 5 rule 7, Term).
   */
  private Optional<String> validate(ConfigurationId configuration, long term) {
    if (configuration.term() > term) {
      return Optional.of(
          "configuration %s is ahead of its sender's term; expected none above term %d"
              .formatted(configuration, term));
    }
    ConfigurationId own = state.configuration().id();
    boolean ofOwnTerm =
        state.role() instanceof RoleState.Leader
            && configuration.term() == state.term()
            && !state.isSoleVoter();
    if (ofOwnTerm && configuration.isNewerThan(own)) {
      return Optional.of(
          "configuration %s is from the term that this member leads, but its latest configuration is %s"
              .formatted(configuration, own));
    }
    return isJoining() || configuration.version() <= own.version() + MAX_MISSED_CHANGES
        ? Optional.empty()
        : Optional.of(
            "configuration %s is too many changes ahead of %s; expected at most %d"
                .formatted(configuration, own, MAX_MISSED_CHANGES));
  }

  /** The length of the promise that a request asks for; 0 if it asks for none. */
  static long promiseIn(PeerRequest request) {
    return switch (request) {
      case PeerRequest.VoteRequest vote -> vote.promiseNanos();
      case PeerRequest.Heartbeat heartbeat -> heartbeat.promiseNanos();
      default -> 0;
    };
  }

  /** Whether a heartbeat asks for a longer promise than this node gives. */
  boolean isTooLong(PeerRequest.Heartbeat heartbeat) {
    return validatePromise(heartbeat.promiseNanos()).isPresent();
  }

  /** The limit is twice the longest election timeout at the ceiling. */
  Optional<String> validatePromise(long promiseNanos) {
    MachineSettings settings = state.settings;
    long ceiling = settings.maxPromiseNanos();
    long longest =
        Math.max(ceiling, 2 * settings.stretched(settings.timing().maxElectionNanos(), ceiling));
    return promiseNanos <= longest
        ? Optional.empty()
        : Optional.of(
            "it asks for a lease duration of %d ms; expected at most %d ms. Give all members the same timing and the same stretchUpTo (--stretch-up-to)"
                .formatted(promiseNanos / 1_000_000, longest / 1_000_000));
  }

  /**
   * Bounds the promise that a voter reports, with which it could otherwise stall the winner. Voters
   * with default settings, and all after a recovery, may owe up to the default ceiling.
   */
  private Optional<String> validateRemainingPromise(PeerReply.VoteReply vote) {
    return state.settings.activation() == Activation.WHEN_EXCLUSIVE
            && vote.remainingPromiseNanos() > Timing.WIDE.minElectionTimeout().toNanos()
        ? validatePromise(vote.remainingPromiseNanos())
        : Optional.empty();
  }

  private Optional<String> validateIncarnation(Sender sender) {
    long known = state.incarnations().incarnationOf(sender.id());
    return validateSender(sender.incarnation(), known, sender.identity());
  }

  private Optional<String> validateOwnIncarnation(long incarnation) {
    return validateSender(incarnation, state.sender().incarnation(), state.sender().identity());
  }

  private static Optional<String> validateSender(long incarnation, long known, long identity) {
    boolean random = identity == ConfigurationMember.VOLATILE_IDENTITY;
    long highest =
        Math.max(known, NodeIdentity.MAX_CLOCK_INCARNATION)
            + (random ? MAX_RANDOM_INCARNATION : MAX_MISSED_INCARNATIONS);
    return incarnation <= highest
        ? Optional.empty()
        : Optional.of(
            "restart number %d follows %d; expected at most %d"
                .formatted(incarnation, known, highest));
  }
}
