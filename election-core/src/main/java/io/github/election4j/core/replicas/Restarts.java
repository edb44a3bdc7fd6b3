/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.machine.NodeStatus;
import java.util.Optional;

/**
 * Decides when a replica gives up its cluster and starts again as a new member (design, section 8
 * rules 4 and 7). To the other members that is a crash.
 */
final class Restarts {

  private final ReplicaSettings settings;
  private final ReplicaState state;
  private final AddressBook book;

  /** Why this replica must start again, once it neither leads nor runs a task. */
  private Optional<String> reason = Optional.empty();

  Restarts(ReplicaSettings settings, ReplicaState state, AddressBook book) {
    this.settings = settings;
    this.state = state;
    this.book = book;
  }

  void update(Review review) {
    if (reason.isEmpty() && !state.isLeaving() && review.status.hasCluster()) {
      reason =
          unrecordedPod()
              .or(() -> unboundFounder(review))
              .or(
                  () ->
                      book.others()
                          .flatMap(address -> reasonAt(address, review).stream())
                          .findFirst())
              .or(() -> lostMajority(review));
    }
  }

  boolean isPending() {
    return reason.isPresent();
  }

  /** A task that overruns its grace is not waited for, as in any other change of leader. */
  void restartIfDue(boolean tasksRunning, Review review) {
    boolean waits =
        tasksRunning
            && review.nowNanos - state.leaderSinceNanos() < review.status.timing().handOverNanos();
    if (reason.isPresent() && !waits) {
      review.add(new Decision.Restart(reason.get()));
    }
  }

  /** Returns the reason of the restart, if there was one. */
  Optional<String> onNewIdentity() {
    Optional<String> last = reason;
    reason = Optional.empty();
    return last;
  }

  /** Safety: other replicas no longer see this process, and would bootstrap a cluster beside it. */
  private Optional<String> unrecordedPod() {
    return book.latestLookup().isPresent() && !book.mayTakePart()
        ? Optional.of(
            "%s no longer has its pod, which was deleted by force or has lost a label"
                .formatted(settings.listName()))
        : Optional.empty();
  }

  /**
   * A first leader needs every founder to become active, and cannot drop one before that. The
   * voters keep confirming it, so only its restart ends the wait.
   */
  private Optional<String> unboundFounder(Review review) {
    NodeStatus status = review.status;
    boolean stuck =
        status.isBootstrapping()
            && status.leading().filter(leading -> !leading.active()).isPresent()
            && review.nowNanos - state.leaderSinceNanos() > MemberChoice.silenceNanos(status);
    return stuck
        ? Optional.of("a founder of its cluster has not stored the members, and has probably ended")
        : Optional.empty();
  }

  private Optional<String> reasonAt(Address address, Review review) {
    Optional<Report> led =
        address.freshReport(review.nowNanos).filter(report -> report.leader().isPresent());
    if (led.isEmpty()) {
      return Optional.empty();
    }
    String name = address.member.address();
    boolean searching = state.isLeaderlessForLong(review);
    if (led.get().hasOtherCluster(review.status.configuration())) {
      boolean yields = searching || led.get().term() > review.status.term();
      return yields && book.showsAsOwnNow(address)
          ? Optional.of(
              "%s belongs to another cluster of this application, which has a leader. If both had one, %s has omitted running processes for longer than the staleness"
                  .formatted(name, settings.listName()))
          : Optional.empty();
    }
    if (isForeignLeader(address, review)) {
      return Optional.of(
          "it had joined the cluster of another application: %s does not name the leader at %s, and that leader's list does not name this replica. Give each application its own group"
              .formatted(settings.listName(), name));
    }
    // The stale configuration names this replica, so its progress would not report the limit.
    boolean dropped =
        searching
            && led.get().state() == Report.State.FULL
            && address.reportAfter(state.leaderlessSinceNanos()).isPresent();
    return dropped
        ? Optional.of(
            "it was dropped from a cluster that has the maximum of %d members"
                .formatted(MemberChoice.MAX_MEMBERS))
        : Optional.empty();
  }

  /**
   * Whether both lists show that this replica and its leader are of different applications. Safety:
   * one wrong list must not split a sound cluster, nor must names that all answer with the caller
   * alone. A leader with such a name drops nobody. The leader must have replied after a lookup that
   * omitted it, because a right list also omits one that has ended.
   */
  private boolean isForeignLeader(Address leader, Review review) {
    return leader.inquiryOfReporter(review.nowNanos).filter(Inquiry::saysUnlisted).isPresent()
        && book.showsAsForeign(leader)
        && leader.wasOmittedBeforeReport()
        && (book.latestSize() > 1 || !review.status.isMember());
  }

  private Optional<String> lostMajority(Review review) {
    boolean lost =
        state.isLeaderlessForLong(review)
            && book.others()
                .flatMap(address -> address.freshReport(review.nowNanos).stream())
                .noneMatch(
                    report ->
                        report.leader().isPresent()
                            && report.origin() == review.status.configuration().origin())
            && LostMajority.isLost(
                review.status, book, state.leaderlessSinceNanos(), review.nowNanos);
    return lost
        ? Optional.of(
            "its cluster has lost the majority of its voters: they are gone from %s, or new processes answer at their addresses"
                .formatted(settings.listName()))
        : Optional.empty();
  }
}
