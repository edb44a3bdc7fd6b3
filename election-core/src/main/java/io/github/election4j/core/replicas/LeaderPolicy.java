/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.wire.ConfigurationMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a replica does while it leads: it keeps the members, and resigns if it is not eligible. */
final class LeaderPolicy {

  /** The delay while the members change, because no review follows the reply that allows a step. */
  private static final long CHANGING_NANOS = 20_000_000;

  private final long term;
  private final ReplicaSettings settings;
  private final ReplicaState state;
  private final Inquiries inquiries;
  private final AddressBook book;

  private final MemberChoice members;
  private final OutageCautions outages;

  private List<Caution> cautions = List.of();

  LeaderPolicy(
      long term,
      ReplicaSettings settings,
      ReplicaState state,
      AddressBook book,
      Lookups lookups,
      Inquiries inquiries) {

    this.term = term;
    this.settings = settings;
    this.state = state;
    this.inquiries = inquiries;
    this.book = book;
    members = new MemberChoice(book, lookups, settings);
    outages = new OutageCautions(settings, book);
  }

  long term() {
    return term;
  }

  /**
   * Returns the delay until the next review. The replicas at {@code wrongClocks} are asked again,
   * so that the caution ends once their clocks are corrected.
   */
  long review(Review review, boolean mustResign, List<Address> wrongClocks) {
    NodeStatus status = review.status;
    NodeStatus.Leading leading = status.leading().orElseThrow();
    List<ConfigurationMember> wanted = members.choose(status, state.isLeaving(), review.nowNanos);
    List<Address> crashed = members.crashedMembers(status, review.nowNanos);
    List<Address> unlisted = members.unlistedMembers(status);

    inquiries.askAsLeader(notices(unlisted, wrongClocks, status), review);
    cautions =
        new ArrayList<>(
            state.isLeaving() ? List.of() : outages.find(wanted, crashed, review.nowNanos));
    unlisted.stream().findFirst().map(this::unlistedCaution).ifPresent(cautions::add);
    secondCluster(review).ifPresent(cautions::add);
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
   * The addresses that this leader asks although they are members or unlisted, and what it tells
   * them.
   */
  private Map<Address, Inquiry.Notice> notices(
      List<Address> unlisted, List<Address> wrongClocks, NodeStatus status) {
    Map<Address, Inquiry.Notice> notices = new HashMap<>();
    wrongClocks.forEach(address -> notices.put(address, Inquiry.Notice.NONE));
    if (status.leading().orElseThrow().active()) {
      members
          .unreportedMembers(status)
          .forEach(address -> notices.put(address, Inquiry.Notice.NONE));
    }

    unlisted.forEach(address -> notices.put(address, Inquiry.Notice.UNLISTED));
    return notices;
  }

  /**
   * Whether an ineligible leader without a successor leads on. A caretaker does while it is called,
   * unless it leaves: a member that stays may do more. An active leader does only until the other
   * voters are as wanted, and not for long, because its tasks run.
   */
  private boolean isNeeded(List<ConfigurationMember> wanted, Review review) {
    NodeStatus status = review.status;
    boolean othersChange = !others(wanted).equals(others(status.configuration().members()));
    long ledNanos = review.nowNanos - state.leadsIneligibleSinceNanos();
    boolean early = ledNanos < status.timing().maxElectionNanos();
    boolean awaitsReply = members.awaitsReply(status, review.nowNanos);
    if (status.leading().orElseThrow().active()) {
      return early && (othersChange || awaitsReply);
    }
    // With stretched times, a leader that leaves would use up the time for which its vote is kept.
    return othersChange
        || (state.isLeaving()
            ? ledNanos < settings.machine().timing().maxElectionNanos() || (early && awaitsReply)
            : early || status.caretakerWanted());
  }

  private List<ConfigurationMember> others(List<ConfigurationMember> all) {
    return all.stream().filter(each -> !each.id().equals(settings.self().id())).toList();
  }

  /** Those of the latest {@link #review}. */
  List<Caution> cautions() {
    return cautions;
  }

  private Caution unlistedCaution(Address member) {
    return new Caution(
        Caution.Kind.UNLISTED_MEMBER,
        "The member %s has been missing from %s for longer than the staleness. Either the list is wrong, or it belongs to another application and will leave."
            .formatted(member.member.address(), settings.listName()));
  }

  /** The other leader gives way only if its own list names this one, so this may last. */
  private Optional<Caution> secondCluster(Review review) {
    return book.others()
        .filter(book::showsAsOwnNow)
        .filter(
            address ->
                address
                    .freshReport(review.nowNanos)
                    .filter(
                        report ->
                            report.leader().isPresent()
                                && report.hasOtherCluster(review.status.configuration()))
                    .isPresent())
        .findFirst()
        .map(
            address ->
                new Caution(
                    Caution.Kind.SECOND_CLUSTER,
                    "%s names %s, which belongs to another cluster with a leader. Two leaders may be active. Give all replicas of this application the same list, and other applications another group."
                        .formatted(settings.listName(), address.member.address())));
  }
}
