/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.cluster;

import io.github.election4j.core.replicas.discovery.ListRules;
import io.github.election4j.core.replicas.facts.AddressBook;
import io.github.election4j.core.replicas.facts.Since;
import io.github.election4j.core.replicas.facts.Situation;
import io.github.election4j.core.replicas.facts.Times;
import io.github.election4j.core.replicas.members.MemberFacts;
import io.github.election4j.wire.ConfigurationMember;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides when a leader that may be unlisted hands over (design, section 8 rule 8, Pods). Such a
 * leader can admit nobody. A rollout would replace all of its followers, and their replacements
 * would bootstrap a second cluster.
 *
 * <p>The cause may also be a token that is late in rotating, on all replicas. So the leader neither
 * restarts nor resigns without a successor, and for a refusal alone it hands over only once until a
 * lookup succeeds. A sole leader therefore continues, even beside its replacement. That is a
 * documented limit.
 *
 * <p>The leader doubts its listing when its token is refused, or when its lookups fail and an
 * applicant's list omits it. It hands over when the doubt has lasted for {@code Times.DOUBT}.
 */
public final class ListingDoubt {

  private final AddressBook book;
  private final ListRules rules;

  /** The term in which this leader doubts its listing; empty while it does not. */
  private final Since<OptionalLong> doubted = new Since<>();

  private OptionalLong handOverTerm = OptionalLong.empty();
  private boolean hasLasted;

  public ListingDoubt(AddressBook book, ListRules rules) {
    this.book = book;
    this.rules = rules;
  }

  public void update(Situation situation) {
    long now = situation.nowNanos();
    boolean omitted = rules.isOmittedByApplicant(now);
    boolean doubts = situation.status().leading().isPresent() && (omitted || rules.isRefused());
    doubted.update(doubts ? OptionalLong.of(situation.status().term()) : OptionalLong.empty(), now);
    hasLasted = doubts && now - doubted.nanos() >= Times.DOUBT;
    if (omitted || (book.latestAnswer().isPresent() && book.lookupFailure().isEmpty())) {
      handOverTerm = OptionalLong.empty();
    }
  }

  /**
   * The member that should lead instead, if any. A voter comes before an observer, which first
   * needs a vote. The order is that of the ids after this leader's, so that several unlisted
   * leaders pass the leadership on until a listed voter has it.
   */
  public Optional<ConfigurationMember> successor(long term, MemberFacts facts) {
    if (!hasLasted || handOverTerm.orElse(term) != term) {
      return Optional.empty();
    }
    String self = book.self().id();
    return facts
        .select(each -> each.state() == MemberFacts.State.RESPONSIVE && each.eligible())
        .stream()
        .min(
            Comparator.comparing((ConfigurationMember each) -> !each.voter())
                .thenComparing(each -> each.id().compareTo(self) < 0)
                .thenComparing(ConfigurationMember::id));
  }

  /** A refusal alone causes no hand-over in a later term, until a lookup has succeeded. */
  public void onHandOverBegun(long term) {
    handOverTerm = OptionalLong.of(term);
  }
}
