/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** What a replica does while it follows no leader: it looks for one, or bootstraps a cluster. */
final class Search {

  /** A list of founders that has not elected by then is dropped. One of them has probably ended. */
  private static final long MAX_PROPOSAL_NANOS = 10_000_000_000L;

  private static final long MIN_PROPOSAL_INTERVAL_NANOS = 500_000_000;

  /** An admission or a bootstrap that needs the whole bootstrap wait is over within this time. */
  private static final long STALL_MARGIN_NANOS = 5_000_000_000L;

  private static final int COUNTDOWN_SECONDS = 10;

  private final ReplicaSettings settings;
  private final ReplicaState state;
  private final AddressBook book;
  private final Lookups lookups;
  private final Inquiries inquiries;
  private final OwnClusters clusters;
  private final ReplicaBootstrap bootstrap;
  private OptionalLong proposedNanos = OptionalLong.empty();

  Search(
      ReplicaSettings settings,
      ReplicaState state,
      AddressBook book,
      Lookups lookups,
      Inquiries inquiries,
      OwnClusters clusters) {
    this.settings = settings;
    this.state = state;
    this.book = book;
    this.lookups = lookups;
    this.inquiries = inquiries;
    this.clusters = clusters;
    bootstrap = new ReplicaBootstrap(book, settings);
  }

  void review(Review review) {
    NodeStatus status = review.status;
    if (!status.hasCluster() && !book.mayTakePart()) {
      // No inquiries: no reply could help, and each callee would ask the API server for this pod.
      lookups.lookUp(review);
      propose(false, review);
      return;
    }
    Optional<Address> leader = clusters.leader(review);
    inquiries.ask(leader.or(() -> clusters.listedLeader(review)).stream().toList(), review);
    boolean leaderless = status.hasCluster() && status.leader().isEmpty();
    if (leaderless && !state.isLeaving() && !state.isLeaderlessForLong(review)) {
      return;
    }
    boolean proposer =
        !status.hasCluster() && !state.isLeaving() && bootstrap.isProposer(review.nowNanos);
    if (proposer && bootstrap.needsLookup(review.nowNanos)) {
      lookups.lookUpUrgently(review);
    } else {
      lookups.lookUp(review);
    }
    if (leaderless) {
      inquiries.ask(LostMajority.needed(status).stream().map(book::of).toList(), review);
    }
    if (leader.isEmpty() && proposer) {
      inquiries.ask(book.neededForBootstrap(review.nowNanos), review);
    } else if (leader.isEmpty() || (status.isMember() && !state.isLeaving() && !leaderless)) {
      askProposer(review);
      // A member with a leader searches only to learn whether its list shows that cluster.
      inquiries.search(review);
    }
    if (!status.hasCluster()) {
      propose(proposer, review);
    }
  }

  /** A founder accepts a proposal only when it knows the proposer's pod, from a report. */
  private void askProposer(Review review) {
    if (settings.listsPods() && !review.status.hasCluster()) {
      inquiries.ask(book.neededForBootstrap(review.nowNanos).stream().limit(1).toList(), review);
    }
  }

  private void propose(boolean proposer, Review review) {
    List<ConfigurationMember> founders = proposer ? bootstrap.founders(review.nowNanos) : List.of();
    if (!founders.isEmpty() && !review.status.isBootstrapping() && hasJustProposed(review)) {
      return;
    }
    if (!founders.isEmpty()) {
      proposedNanos = OptionalLong.of(review.nowNanos);
      review.submit(new Input.FoundersChosen(founders));
    } else if (review.status.isBootstrapping()
        && review.nowNanos - state.originSinceNanos() > MAX_PROPOSAL_NANOS) {
      review.submit(new Input.FoundersChosen(List.of()));
    }
  }

  /**
   * The machine drops a proposal at the first reply that shows a cluster. Until a report shows that
   * too, each such reply would cause a new proposal, and each proposal several replies.
   */
  private boolean hasJustProposed(Review review) {
    return proposedNanos.isPresent()
        && review.nowNanos - proposedNanos.getAsLong() < MIN_PROPOSAL_INTERVAL_NANOS;
  }

  /** Whether a replica without a cluster may take a configuration that records its identity. */
  boolean accepts(Configuration shown, String sender, NodeStatus status) {
    return shown.origin() == status.configuration().origin()
        || clusters.accepts(shown.origin(), status)
        || (shown.id().version() == ConfigurationId.FIRST.version()
            && bootstrap.accepts(shown, sender));
  }

  /** What a replica that is no member waits for. */
  Explanation progress(Review review) {
    Optional<Address> leader = clusters.leader(review);
    if (leader.isPresent()) {
      return obstacleToAdmission(leader.get(), review);
    }
    if (lookups.failure().isPresent()) {
      return new Explanation(
          "Waiting for a successful lookup of %s: %s."
              .formatted(settings.listName(), lookups.failure().get()));
    }
    return withRemainingWait(
        bootstrap
            .obstacle(review.nowNanos)
            .orElseGet(() -> new Explanation("Waiting for the first election.")),
        review);
  }

  /** Each change of the text is logged, so the time is rounded up to {@link #COUNTDOWN_SECONDS}. */
  private Explanation withRemainingWait(Explanation obstacle, Review review) {
    long steps =
        Math.ceilDiv(
            bootstrap.remainingWaitNanos(review.nowNanos), COUNTDOWN_SECONDS * 1_000_000_000L);
    if (steps <= 0 || settings.bootstrapWaitSeconds() <= COUNTDOWN_SECONDS) {
      return obstacle;
    }
    String summary =
        "%s The bootstrap wait ends within %d s."
            .formatted(
                obstacle.summary(),
                Math.min(steps * COUNTDOWN_SECONDS, settings.bootstrapWaitSeconds()));
    return new Explanation(summary, obstacle.details())
        .withMoreDetails(
            settings.source() == ReplicaSettings.Source.DNS_NAME
                ? "To avoid the wait, use a list that cannot lag: kubernetes:SELECTOR:PORT, or"
                    + " fixed addresses. With Docker Compose on one engine, set replica-staleness"
                    + " to 2s, and start the JVM with -Dsun.net.inetaddr.ttl=1."
                : "To shorten the wait, lower replica-staleness to the longest lag of the list.");
  }

  private Explanation obstacleToAdmission(Address leader, Review review) {
    String name = leader.member.address();
    if (isFull(leader)) {
      return new Explanation(
          "This replica stays out, because the cluster of %s has the maximum of %d members. Run fewer replicas."
              .formatted(name, MemberChoice.MAX_MEMBERS));
    }
    String obstacle;
    if (leader.silence(review.nowNanos).isPresent()) {
      obstacle = "The leader is unreachable: %s.".formatted(leader.silence(review.nowNanos).get());
    } else if (leader.freshInquiry(review.nowNanos).isEmpty()) {
      obstacle = "The leader has not called this replica back.";
    } else if (leader.freshInquiry(review.nowNanos).get().saysUnlisted()) {
      obstacle = "The leader's list must include %s.".formatted(book.self().member.address());
    } else {
      obstacle = "The leader is handing over, or changing the members.";
    }
    return new Explanation("Waiting to be admitted by the leader at %s.".formatted(name), obstacle);
  }

  /** Why a member's cluster cannot elect, if too few voters answer. */
  Explanation obstacleToElection(Review review) {
    Configuration current = review.status.configuration();
    List<Address> silent =
        LostMajority.needed(review.status).stream()
            .map(book::of)
            .filter(each -> each.silence(review.nowNanos).isPresent())
            .toList();
    return state.isLeaderlessForLong(review)
            && current.voterCount() - silent.size() < current.quorum()
        ? Silences.waitingFor(silent, current.members().size(), settings, review.nowNanos)
        : Explanation.NONE;
  }

  /**
   * Whether the cluster is full, or this replica has heard no leader for the bootstrap wait. One
   * that its own list does not name is set up wrongly, and must not replace pods that work.
   */
  boolean isStalled(Review review) {
    boolean waitedInVain =
        book.self().isListed()
            && review.nowNanos - state.leaderSinceNanos()
                > settings.bootstrapWaitNanos() + STALL_MARGIN_NANOS;
    return review.status.leader().isEmpty()
        && (waitedInVain || clusters.leader(review).filter(Search::isFull).isPresent());
  }

  private static boolean isFull(Address leader) {
    return leader.report().filter(report -> report.state() == Report.State.FULL).isPresent();
  }
}
