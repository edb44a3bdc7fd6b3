/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.Sender;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The policy of one replica. The caller reports lookups and inquiries, and calls {@link #review}
 * after each of them, after each change of the machine's role, leader, members or eligibility, and
 * after the delay that the last review has named. Not thread-safe.
 */
public final class ReplicaPolicy {

  /** The delay between reviews without a leader. */
  private static final long SEARCHING_NANOS = 250_000_000;

  private final ReplicaSettings settings;
  private final ReplicaState state = new ReplicaState();
  private final AddressBook book;
  private final Lookups lookups;
  private final OwnClusters clusters;
  private final Inquiries inquiries;
  private final Search search;

  private final Restarts restarts;
  private final WallClocks clocks;
  private final PodNames podNames = new PodNames();
  private Optional<LeaderPolicy> leaderPolicy = Optional.empty();

  /** Why this replica has started again, until it is a member. */
  private Optional<String> restartedBecause = Optional.empty();

  public ReplicaPolicy(ReplicaSettings settings) {
    this.settings = settings;
    book = new AddressBook(settings);
    lookups = new Lookups(book, settings);
    clusters = new OwnClusters(book, settings);
    inquiries = new Inquiries(book, state, clusters, settings);
    search = new Search(settings, state, book, lookups, inquiries, clusters);

    restarts = new Restarts(settings, state, book);
    clocks = new WallClocks(book);
  }

  /** How long a new cluster has no leader after the start of its last replica. */
  public long bootstrapWaitNanos() {
    return settings.bootstrapWaitNanos();
  }

  // ---- inputs

  /** The lookup in flight has returned. */
  public void onListed(Listing answer, long nowNanos) {
    lookups.onListed(answer, nowNanos);
    podNames.onListed(answer);
  }

  public void onLookupFailed(String reason) {
    lookups.onFailure(reason);
  }

  public void onReply(Member peer, PeerReply reply, long wallMillis, long nowNanos) {
    String sender = reply.header().sender().id();
    Optional<Report> report = Report.decode(reply);
    if (!sender.equals(peer.id())) {
      onInquiryFailed(peer, "member '%s' is at this address".formatted(sender));
    } else if (report.isEmpty()) {
      onInquiryFailed(peer, "the member there is no replica");
    } else {
      long uptimeNanos =
          report
              .get()
              .details()
              .map(ReportDetails::uptimeNanos)
              .orElse(uptimeByIncarnation(reply.header().sender(), wallMillis));
      book.of(peer).onReport(report.get(), uptimeNanos, settings.bootstrapWaitNanos(), nowNanos);
    }
  }

  /** For a replica that reports no uptime. Its incarnation is its wall clock at its start. */
  private static long uptimeByIncarnation(Sender sender, long wallMillis) {
    return Math.clamp(wallMillis - sender.incarnation(), 0, Integer.MAX_VALUE) * 1_000_000L;
  }

  public void onInquiryFailed(Member peer, String reason) {
    book.of(peer).onFailure(reason);
  }

  /** Notes the caller of an inquiry, and returns the reply. */
  public PeerReply onInquiry(
      Inquiry inquiry, long round, NodeStatus status, long wallMillis, long nowNanos) {
    observe(status, nowNanos);
    if (!inquiry.caller().id().equals(book.self().id())) {
      book.onInquiry(inquiry, nowNanos);
    }
    return report(inquiry.caller(), status, wallMillis, nowNanos).encode(status.sender(), round);
  }

  /**
   * Whether the machine may get a request with this configuration. Safety: without a cluster it
   * takes any that records its identity, which every caller of an inquiry learns.
   */
  public boolean accepts(Configuration shown, String sender, NodeStatus status) {
    return status.hasCluster()
        || !Configurations.records(shown, status.sender().id(), status.sender().identity())
        || search.accepts(shown, sender, status);
  }

  /** The time from which this founder takes the first term, given its own wall clock. */
  public long firstTermMillis(Configuration founders, long wallMillis, long nowNanos) {
    return clocks.medianMillis(founders, wallMillis, nowNanos);
  }

  /** The member's close has begun. */
  public void leave() {
    state.leave();
  }

  private Report report(Member caller, NodeStatus status, long wallMillis, long nowNanos) {
    Configuration current = status.configuration();
    long identityNanos = nowNanos - state.identitySinceNanos();
    Report.State reported;
    if (state.isLeaving()) {
      reported = Report.State.LEAVING;
    } else if (status.hasCluster()) {
      boolean full =
          status.leading().isPresent()
              && current.members().size() >= MemberChoice.MAX_MEMBERS
              && !current.names(caller.id());
      reported = full ? Report.State.FULL : Report.State.IN_CLUSTER;
    } else {
      reported =
          identityNanos < settings.bootstrapWaitNanos() || !book.mayTakePart()
              ? Report.State.STARTING
              : Report.State.EMPTY;
    }
    return new Report(
        status.sender().identity(),
        reported,
        status.eligible(),
        status.term(),
        status.hasCluster() ? current.origin() : Configuration.UNKNOWN_ORIGIN,
        OwnClusters.leaderOf(status),
        Optional.of(
            new ReportDetails(
                nowNanos - state.startedNanos(),
                identityNanos,
                wallMillis,
                book.namesSelfAnd(caller),
                false,
                settings.zoneHash(book.node()),
                settings.pod().map(OwnPod::uid))));
  }

  private void observe(NodeStatus status, long nowNanos) {
    ReplicaState.Changes changes = state.observe(status, nowNanos);
    if (changes.identity()) {
      restartedBecause = restarts.onNewIdentity();
      clusters.forget();
    }
    if (changes.leader() && state.isLeaving()) {
      book.all().forEach(Address::askSoon);
    }
  }

  // ---- reviews

  /** Decides what to do now. */
  public Decision review(NodeStatus status, boolean tasksRunning, long wallMillis, long nowNanos) {
    observe(status, nowNanos);
    Review review = new Review(status, nowNanos);
    book.forgetUnused(status.configuration(), nowNanos);
    // ReplicaBootstrap treats this replica as it does the others.
    book.self()
        .onReport(
            report(settings.self(), status, wallMillis, nowNanos),
            nowNanos - state.startedNanos(),
            settings.bootstrapWaitNanos(),
            nowNanos);
    clusters.update(nowNanos);

    restarts.update(review);
    updateCaretaker(review);
    List<Caution> cautions = new ArrayList<>();
    List<Address> wrongClocks = clocks.differing(wallMillis, nowNanos);
    OptionalLong delayNanos = OptionalLong.empty();
    if (status.leading().isPresent()) {
      LeaderPolicy leader = leaderPolicyFor(status.term());
      lookups.lookUp(review);
      delayNanos = OptionalLong.of(leader.review(review, restarts.isPending(), wrongClocks));
      cautions.addAll(leader.cautions());
    } else if (isSettledFollower(review)) {
      delayNanos = follow(review);
    } else {
      search.review(review);
      restarts.restartIfDue(tasksRunning, review);
      delayNanos = OptionalLong.of(SEARCHING_NANOS);
      unlistedByLeader(review).ifPresent(cautions::add);
    }
    if (delayNanos.isPresent() && !wrongClocks.isEmpty()) {
      cautions.add(WallClocks.caution(wrongClocks.getFirst(), wallMillis, nowNanos));
    }
    return new Decision(
        review.actions(),
        delayNanos,
        state.isLeaving() && (hasLeft(status) || isAbandoned(review)),
        progress(review),
        cautions,
        search.isStalled(review),
        podNames.byAddress());
  }

  /** A follower rests. Only a voter lists the pods when one has joined, to know it by its name. */
  private OptionalLong follow(Review review) {
    Configuration members = review.status.configuration();
    podNames.keepOnly(members);
    if (settings.listsPods()
        && members.isVoter(settings.self().id())
        && !podNames.hasAll(members)) {
      lookups.lookUp(review);
      return OptionalLong.of(Lookups.INTERVAL_NANOS);
    }
    lookups.pause();
    return OptionalLong.empty();
  }

  private LeaderPolicy leaderPolicyFor(long term) {
    if (leaderPolicy.filter(policy -> policy.term() == term).isEmpty()) {
      leaderPolicy = Optional.of(new LeaderPolicy(term, settings, state, book, lookups, inquiries));
    }
    return leaderPolicy.orElseThrow();
  }

  private boolean isSettledFollower(Review review) {
    return review.status.leader().isPresent()
        && review.status.isMember()
        && !state.isLeaving()
        && !restarts.isPending()
        && unlistedByLeader(review).isEmpty();
  }

  /** While the leader says so, this replica checks its own list, for {@link Restarts}. */
  private Optional<Caution> unlistedByLeader(Review review) {
    return OwnClusters.leaderOf(review.status)
        .filter(
            leader ->
                book.of(leader)
                    .freshInquiry(review.nowNanos)
                    .filter(Inquiry::saysUnlisted)
                    .isPresent())
        .map(
            leader ->
                new Caution(
                    Caution.Kind.UNLISTED_MEMBER,
                    "This replica has been missing from the list of its leader, %s, for longer than the staleness. Either that list is wrong, or the leader belongs to another application, and this replica will leave."
                        .formatted(leader.address())));
  }

  /** An ineligible voter campaigns while a caller is eligible, or wants to join or to leave. */
  private void updateCaretaker(Review review) {
    NodeStatus status = review.status;
    List<Inquiry> calls =
        book.others().flatMap(address -> address.freshInquiry(review.nowNanos).stream()).toList();
    boolean called =
        calls.stream()
            .anyMatch(call -> call.eligible() || call.wantsChangeOf(status.configuration()));
    // A voter that closes keeps its vote for one failover only, so there is no time to wait.
    boolean urgent =
        !state.isLeaving()
            && state.isLeaderlessFor(0, review.nowNanos)
            && calls.stream()
                .anyMatch(
                    call ->
                        !call.wantsMembership()
                            && status.configuration().isVoter(call.caller().id()));
    boolean wanted =
        !status.eligible()
            && called
            && (state.isLeaderlessForLong(review)
                || urgent
                || (status.caretakerWanted() && status.leading().isPresent()));
    if (wanted != status.caretakerWanted()) {
      review.submit(new Input.CaretakerWanted(wanted));
    }
  }

  /**
   * An observer waits only for a leader that it hears. A voter without one may be needed to elect
   * it.
   */
  private static boolean hasLeft(NodeStatus status) {
    Configuration current = status.configuration();
    boolean needed = current.isVoter(status.sender().id()) || status.leader().isPresent();
    return status.leading().isEmpty()
        && (!(status.hasCluster() || status.isBootstrapping())
            || !status.isMember()
            || !needed
            || current.members().size() == 1);
  }

  /** Whether nobody that could need this member's vote has called, as when all close together. */
  private boolean isAbandoned(Review review) {
    return state.isLeaderlessFor(MemberChoice.silenceNanos(review.status), review.nowNanos)
        && book.others()
            .flatMap(address -> address.freshInquiry(review.nowNanos).stream())
            .noneMatch(Inquiry::wantsMembership);
  }

  private Explanation progress(Review review) {
    if (state.isLeaving()) {
      return Explanation.NONE;
    }
    if (review.status.isMember() && review.status.hasCluster()) {
      restartedBecause = Optional.empty();
      return search.obstacleToElection(review);
    }
    return search
        .progress(review)
        .withMoreDetails(
            restartedBecause
                .map("This replica has started again, because %s."::formatted)
                .orElse(""));
  }
}
