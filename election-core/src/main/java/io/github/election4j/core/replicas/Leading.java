/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.core.replicas.explain.OutageRisks;
import io.github.election4j.core.replicas.explain.Risk;
import io.github.election4j.core.replicas.facts.Contact;
import io.github.election4j.core.replicas.facts.Inquiry;
import io.github.election4j.core.replicas.facts.Since;
import io.github.election4j.core.replicas.facts.Times;
import io.github.election4j.core.replicas.members.MemberChoice;
import io.github.election4j.core.replicas.members.MemberFacts;
import io.github.election4j.core.replicas.members.MemberMonitor;
import io.github.election4j.wire.ConfigurationMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A replica that leads one term. It keeps the members, and resigns if it should not lead.
 *
 * <p>An ineligible leader resigns as soon as it has a successor. Without a successor, it first
 * makes an eligible observer a voter, and stays active meanwhile for at most the longest election
 * timeout. A closing leader is a caretaker while its tasks end, so it still admits replicas. A
 * leader that doubts its right to lead gives its runs no grace period.
 */
final class Leading implements Phase {

  private final Parts parts;
  private final long term;
  private final MemberMonitor monitor;
  private final OutageRisks outages;
  private final Since<Boolean> eligible = new Since<>();
  private MemberChoice.History history = MemberChoice.History.NONE;
  private boolean hasWarned;

  Leading(Parts parts, long term) {
    this.parts = parts;
    this.term = term;
    monitor = new MemberMonitor(parts.settings, parts.book, parts.rules);
    outages = new OutageRisks(parts.settings, parts.book, parts.rules);
  }

  long term() {
    return term;
  }

  @Override
  public void observe(NodeStatus status, long nowNanos) {
    eligible.update(status.eligible(), nowNanos);
  }

  @Override
  public OptionalLong review(Review review) {
    NodeStatus status = review.status;
    NodeStatus.Leading leading = status.leading().orElseThrow();
    parts.lookups.lookUp(review);
    MemberFacts facts = monitor.observe(status, parts.state.isLeaving(), review.nowNanos);
    Optional<ConfigurationMember> successor = parts.doubt.successor(term, facts);
    successor.ifPresent(any -> parts.doubt.onHandOverBegun(term));
    MemberChoice.Result choice =
        MemberChoice.next(
            status.configuration(),
            successor.isPresent() ? facts.withIneligibleLeader() : facts,
            history);
    history = choice.history();
    List<ConfigurationMember> wanted = choice.members();
    parts.inquiries.askAsLeader(notices(facts, review), review);
    findRisks(wanted, facts, review);
    boolean differs = !wanted.equals(status.configuration().members());
    // A choice from the configuration before the staged one would undo that, again and again.
    if ((differs || leading.changing()) && !leading.staging()) {
      review.submit(new Input.MembersChosen(wanted));
    }
    if (parts.restarts.isPending()
        || (!status.eligible() && (leading.canHandOver() || !isNeeded(wanted, review)))) {
      review.submit(new Input.ResignRequested(Optional.empty()));
    } else {
      successor.ifPresent(member -> handOver(member, review));
    }
    // Another cluster may be active already, or may form before a long run has ended.
    boolean doubts =
        parts.restarts.isPending() || parts.restarts.isUnlisted() || successor.isPresent();
    if (doubts) {
      review.actions.add(new Decision.EndGrace());
    }
    return OptionalLong.of(
        differs || doubts || !status.eligible() || monitor.awaitsReply(status, review.nowNanos)
            ? Times.CHANGING_REVIEW_INTERVAL
            : Times.LOOKUP_INTERVAL);
  }

  /** With a named successor, the machine changes nothing unless that member is ready. */
  private void handOver(ConfigurationMember successor, Review review) {
    if (!hasWarned) {
      hasWarned = true;
      review.actions.add(
          new Decision.Warn("may be unlisted", parts.wording.warningOfDoubt(successor.address())));
    }
    if (successor.voter()) {
      review.submit(new Input.ResignRequested(Optional.of(successor.id())));
    }
  }

  /**
   * The members that this leader calls, and what it tells them. It asks for a zone that it lacks,
   * and for a wrong clock again, so that the caution ends when the clock is corrected.
   */
  private Map<Contact, Inquiry.Notice> notices(MemberFacts facts, Review review) {
    Map<Contact, Inquiry.Notice> notices = new HashMap<>();
    review.wrongClocks.forEach(contact -> notices.put(contact, Inquiry.Notice.NONE));
    boolean active = review.status.leading().orElseThrow().active();
    for (MemberFacts.Observed each : facts.members()) {
      if (each.foreign() || (active && !each.hasReported())) {
        notices.put(
            parts.book.of(each.member()),
            each.foreign() ? Inquiry.Notice.UNLISTED : Inquiry.Notice.NONE);
      }
    }
    return notices;
  }

  private void findRisks(List<ConfigurationMember> wanted, MemberFacts facts, Review review) {
    if (!facts.leaving()) {
      review.risks.addAll(outages.find(wanted, facts));
    }
    facts.select(MemberFacts.Observed::foreign).stream()
        .findFirst()
        .ifPresent(member -> review.risks.add(new Risk.UnlistedMember(member.address())));
    outages
        .secondCluster(review.status.configuration(), review.nowNanos)
        .ifPresent(review.risks::add);
  }

  /**
   * Whether an ineligible leader without a successor continues. A caretaker does while it is
   * called, unless it leaves: a member that stays may do more. An active leader does only until the
   * other voters are as wanted, and not for long, because its tasks run.
   */
  private boolean isNeeded(List<ConfigurationMember> wanted, Review review) {
    NodeStatus status = review.status;
    boolean othersChange = !others(wanted).equals(others(status.configuration().members()));
    long ineligibleNanos = review.nowNanos - eligible.nanos();
    boolean early = ineligibleNanos < status.timing().maxElectionNanos();
    boolean awaitsReply = monitor.awaitsReply(status, review.nowNanos);
    if (status.leading().orElseThrow().active()) {
      return early && (othersChange || awaitsReply);
    }
    if (othersChange) {
      return true;
    }
    if (!parts.state.isLeaving()) {
      return early || status.caretakerWanted();
    }
    // A closing caretaker waits only for the configured timeout, unless a reply is due. With
    // stretched times it would otherwise use up the time for which its close keeps its vote.
    return ineligibleNanos < parts.settings.machine().timing().maxElectionNanos()
        || (early && awaitsReply);
  }

  private List<ConfigurationMember> others(List<ConfigurationMember> all) {
    return all.stream().filter(each -> !each.id().equals(parts.settings.self().id())).toList();
  }
}
