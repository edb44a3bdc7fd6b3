/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.core.replicas.cluster.BootstrapDecision;
import io.github.election4j.core.replicas.facts.Contact;
import io.github.election4j.core.replicas.facts.Since;
import io.github.election4j.core.replicas.facts.Times;
import io.github.election4j.wire.ConfigurationMember;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A replica without a cluster. It searches for a leader, or bootstraps a cluster. */
final class Outside implements Phase {

  private final Parts parts;

  /** The origin of the proposal that the machine holds, if any. */
  private final Since<Long> proposal = new Since<>();

  private OptionalLong proposedNanos = OptionalLong.empty();

  Outside(Parts parts) {
    this.parts = parts;
  }

  @Override
  public void observe(NodeStatus status, long nowNanos) {
    proposal.update(status.configuration().origin(), nowNanos);
  }

  @Override
  public OptionalLong review(Review review) {
    if (!parts.rules.mayTakePart()) {
      // No inquiries: no reply could help, and each callee would look this replica up in vain.
      parts.lookups.lookUp(review);
      dropOldProposal(review);
    } else if (!parts.state.isLeaving() && parts.bootstrap.isProposer(review.nowNanos)) {
      reviewAsProposer(review);
    } else {
      Optional<Contact> leader = parts.inquiries.askLeader(review);
      parts.lookups.lookUp(review);
      search(leader, review);
      dropOldProposal(review);
    }
    return OptionalLong.of(Times.SEARCHING_REVIEW_INTERVAL);
  }

  private void reviewAsProposer(Review review) {
    Optional<Contact> leader = parts.inquiries.askLeader(review);
    BootstrapDecision decision = parts.bootstrap.decide(review.nowNanos);
    if (decision instanceof BootstrapDecision.NeedsLookup) {
      parts.lookups.lookUpUrgently(review);
    } else {
      parts.lookups.lookUp(review);
    }
    if (leader.isEmpty()) {
      parts.inquiries.ask(parts.bootstrap.neededAddresses(review.nowNanos), review);
    } else {
      search(leader, review);
    }
    if (decision instanceof BootstrapDecision.Permitted permitted) {
      propose(permitted.founders(), review);
    } else {
      dropOldProposal(review);
    }
  }

  /** A founder that knows a leader still searches, to learn whether that cluster is ours. */
  private void search(Optional<Contact> leader, Review review) {
    if (leader.isEmpty() || (review.status.isMember() && !parts.state.isLeaving())) {
      if (parts.rules.needsReportOfProposer()) {
        parts.inquiries.ask(
            parts.bootstrap.neededAddresses(review.nowNanos).stream().limit(1).toList(), review);
      }
      parts.inquiries.search(review);
    }
  }

  /**
   * The machine drops a proposal at the first reply that shows a cluster. Until a report shows that
   * too, each such reply would cause a new proposal, and each proposal several replies.
   */
  private void propose(List<ConfigurationMember> founders, Review review) {
    boolean hasJustProposed =
        proposedNanos.isPresent()
            && review.nowNanos - proposedNanos.getAsLong() < Times.MIN_PROPOSAL_INTERVAL;
    if (review.status.isBootstrapping() || !hasJustProposed) {
      proposedNanos = OptionalLong.of(review.nowNanos);
      review.submit(new Input.FoundersChosen(founders));
    }
  }

  private void dropOldProposal(Review review) {
    if (review.status.isBootstrapping()
        && review.nowNanos - proposal.nanos() > Times.PROPOSAL_TIMEOUT) {
      review.submit(new Input.FoundersChosen(List.of()));
    }
  }
}
