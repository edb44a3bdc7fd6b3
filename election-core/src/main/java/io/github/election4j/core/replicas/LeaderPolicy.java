/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.wire.ConfigurationMember;
import java.util.List;
import java.util.Optional;

/** What a replica does while it leads: it keeps the members, and resigns if it is not eligible. */
final class LeaderPolicy {

  /** The delay while the members change, because no review follows the reply that allows a step. */
  private static final long CHANGING_NANOS = 20_000_000;

  private final long term;
  private final ReplicaSettings settings;
  private final ReplicaState state;
  private final Inquiries inquiries;
  private final MemberChoice members;

  LeaderPolicy(
      long term,
      ReplicaSettings settings,
      ReplicaState state,
      AddressBook book,
      Inquiries inquiries) {
    this.term = term;
    this.settings = settings;
    this.state = state;
    this.inquiries = inquiries;
    members = new MemberChoice(book, settings);
  }

  long term() {
    return term;
  }

  /** Returns the delay until the next review. */
  long review(Review review, boolean mustResign) {
    NodeStatus status = review.status;
    NodeStatus.Leading leading = status.leading().orElseThrow();
    List<ConfigurationMember> wanted = members.choose(status, state.isLeaving(), review.nowNanos);
    inquiries.askAsLeader(members.unlistedMembers(status), review);
    boolean differs = !wanted.equals(status.configuration().members());
    // A choice from the configuration before the staged one would undo that, again and again.
    if ((differs || leading.changing()) && !leading.staging()) {
      review.submit(new Input.MembersChosen(wanted));
    }
    if (mustResign
        || (!status.eligible() && (leading.canHandOver() || !isNeeded(wanted, review)))) {
      review.submit(new Input.ResignRequested(Optional.empty()));
    }
    return differs || !status.eligible() || members.awaitsReply(status, review.nowNanos)
        ? CHANGING_NANOS
        : Lookups.INTERVAL_NANOS;
  }

  /**
   * Whether an ineligible leader without a successor leads on. A caretaker does while it is called.
   * An active leader does only until the other voters are as wanted, and not for long, because its
   * tasks run.
   */
  private boolean isNeeded(List<ConfigurationMember> wanted, Review review) {
    NodeStatus status = review.status;
    boolean othersChange = !others(wanted).equals(others(status.configuration().members()));
    boolean early =
        review.nowNanos - state.leadsIneligibleSinceNanos() < status.timing().maxElectionNanos();
    return status.leading().orElseThrow().active()
        ? early && (othersChange || members.awaitsReply(status, review.nowNanos))
        : early || status.caretakerWanted() || othersChange;
  }

  private List<ConfigurationMember> others(List<ConfigurationMember> all) {
    return all.stream().filter(each -> !each.id().equals(settings.self().id())).toList();
  }

  /** Call it after {@link #review}. */
  List<Caution> cautions(Review review) {
    return members.unlistedMembers(review.status).stream()
        .limit(1)
        .map(
            address ->
                new Caution(
                    Caution.Kind.UNLISTED_MEMBER,
                    "The member %s has been missing from %s for longer than the staleness. Either the list is wrong, or it belongs to another application and will leave."
                        .formatted(address.member.address(), settings.listName())))
        .toList();
  }
}
