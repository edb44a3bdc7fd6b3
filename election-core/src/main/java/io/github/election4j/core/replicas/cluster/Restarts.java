/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.cluster;

import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.core.replicas.discovery.ListRules;
import io.github.election4j.core.replicas.discovery.Ownership;
import io.github.election4j.core.replicas.facts.AddressBook;
import io.github.election4j.core.replicas.facts.Contact;
import io.github.election4j.core.replicas.facts.Inquiry;
import io.github.election4j.core.replicas.facts.ListEntry;
import io.github.election4j.core.replicas.facts.ReplicaState;
import io.github.election4j.core.replicas.facts.Report;
import io.github.election4j.core.replicas.facts.Situation;
import io.github.election4j.core.replicas.facts.Times;
import java.util.Optional;

/**
 * Decides when a replica gives up its cluster and starts again as a new member (design, section 8
 * rules 4, 7 and 8). To the other members that is a crash.
 *
 * <p>A replica starts again only after its tasks have ended, or have overrun their grace period. If
 * a founder ends before it is bound, the first leader cannot become active, and starts again after
 * {@code Times.memberSilenceNanos}.
 *
 * <p>A leader notifies a member that it finds foreign, and that member then looks up its own list.
 * The member starts again if the leader is foreign to it too, and still replies. A member whose
 * list contains only itself stays.
 */
public final class Restarts {

  private final ReplicaState state;
  private final AddressBook book;
  private final ListRules rules;

  /** Why this replica must start again, once it neither leads nor runs a task. */
  private Optional<RestartReason> pending = Optional.empty();

  public Restarts(ReplicaState state, AddressBook book, ListRules rules) {
    this.state = state;
    this.book = book;
    this.rules = rules;
  }

  public void update(Situation situation) {
    if (pending.isEmpty() && !state.isLeaving() && situation.status().hasCluster()) {
      pending = findReason(situation);
    }
  }

  public boolean isPending() {
    return pending.isPresent();
  }

  /** Also true for a closing replica, which does not start again. */
  public boolean isUnlisted() {
    return book.latestAnswer().isPresent() && !rules.mayTakePart();
  }

  /** A task that overruns its grace is not waited for, as in any other change of leader. */
  public Optional<RestartReason> due(boolean tasksRunning, Situation situation) {
    long waitedNanos = situation.nowNanos() - state.leaderSinceNanos();
    return tasksRunning && waitedNanos < situation.status().timing().handOverNanos()
        ? Optional.empty()
        : pending;
  }

  /** Returns the reason of the restart, if there was one. */
  public Optional<RestartReason> onNewIdentity() {
    Optional<RestartReason> last = pending;
    pending = Optional.empty();
    return last;
  }

  private Optional<RestartReason> findReason(Situation situation) {
    if (isUnlisted()) {
      return Optional.of(new RestartReason.Unlisted());
    }
    if (hasUnboundFounder(situation)) {
      return Optional.of(new RestartReason.UnboundFounder());
    }
    Optional<RestartReason> reported =
        book.others().flatMap(contact -> reasonAt(contact, situation).stream()).findFirst();
    if (reported.isEmpty() && LostMajority.isLost(situation, book)) {
      return Optional.of(new RestartReason.MajorityLost());
    }
    return reported;
  }

  /**
   * A first leader needs every founder to become active, and cannot drop one before that. The
   * voters keep confirming it, so only its restart ends the wait.
   */
  private boolean hasUnboundFounder(Situation situation) {
    NodeStatus status = situation.status();
    return status.isBootstrapping()
        && status.leading().filter(leading -> !leading.active()).isPresent()
        && situation.nowNanos() - state.leaderSinceNanos() > Times.memberSilenceNanos(status);
  }

  /** The reasons that a process with a leader can give. */
  private Optional<RestartReason> reasonAt(Contact contact, Situation situation) {
    Optional<Report> led =
        contact.freshReport(situation.nowNanos()).filter(report -> report.leader().isPresent());
    if (led.isEmpty()) {
      return Optional.empty();
    }
    boolean searching = situation.isLeaderlessForLong();
    if (led.get().hasOtherCluster(situation.status().configuration())) {
      boolean yields = searching || led.get().term() > situation.status().term();
      return yields && rules.isOursAndInLatestAnswer(contact)
          ? Optional.of(new RestartReason.OtherCluster(contact.address()))
          : Optional.empty();
    }
    if (isForeignLeader(contact, situation)) {
      return Optional.of(new RestartReason.ForeignLeader(contact.address()));
    }
    // The stale configuration includes this replica, so its progress would not report the limit.
    boolean dropped =
        searching
            && led.get().isFull()
            && contact.reportAfter(situation.leaderlessSinceNanos().orElseThrow()).isPresent();
    return dropped ? Optional.of(new RestartReason.Full()) : Optional.empty();
  }

  /**
   * Whether both lists prove that this replica and its leader are of different applications. One
   * wrong list must not split a sound cluster, nor must a DNS name that returns only the caller.
   * The leader must have replied after an answer that omitted it, because a right list also omits a
   * leader that has ended.
   */
  private boolean isForeignLeader(Contact leader, Situation situation) {
    if (rules.judge(leader) != Ownership.FOREIGN) {
      return false;
    }
    ListEntry.Presence whenAsked = leader.reply().orElseThrow().call().entry().presence();
    return leader.inquiryOfReporter(situation.nowNanos()).filter(Inquiry::saysUnlisted).isPresent()
        && (whenAsked == ListEntry.Presence.OMITTED
            || whenAsked == ListEntry.Presence.RECENTLY_NAMED)
        && (book.listSize() > 1 || !situation.status().isMember());
  }
}
