/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.wire.VoteRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The terms, votes and leaders that the members of one group have revealed, across their crashes.
 */
final class BallotHistory {

  private final Findings findings;
  private final String group;
  private final Map<Long, String> leaders = new HashMap<>();
  private final Map<String, Long> highestTerms = new HashMap<>();
  private final Map<Voter, String> votes = new HashMap<>();

  private record Voter(String id, long term) {}

  BallotHistory(Findings findings, String group) {
    this.findings = findings;
    this.group = group;
  }

  int leaderships() {
    return leaders.size();
  }

  /** A member has started with this ballot from its disk. */
  void onLoaded(String member, VoteRecord.Ballot ballot) {
    onTerm(member, ballot.term());
    String revealed = votes.get(new Voter(member, ballot.term()));
    if (revealed != null && !ballot.vote().equals(Optional.of(revealed))) {
      report(
          Invariant.DURABLE_BEFORE_SENT,
          "%s has voted for %s, and starts with %s".formatted(member, revealed, ballot));
    }
  }

  /** The id now belongs to a voter that owes nothing. Each term still has one leader only. */
  void onDiskLost(String member) {
    highestTerms.remove(member);
    votes.keySet().removeIf(voter -> voter.id().equals(member));
  }

  void onTerm(String member, long term) {
    long highest = highestTerms.merge(member, term, Math::max);
    if (term < highest) {
      report(
          Invariant.TERM_NEVER_GOES_BACK,
          "%s has term %d after %d".formatted(member, term, highest));
    }
  }

  void onVote(String member, long term, String candidate) {
    highestTerms.merge(member, term, Math::max);
    String first = votes.putIfAbsent(new Voter(member, term), candidate);
    if (first != null && !first.equals(candidate)) {
      report(
          Invariant.ONE_VOTE_A_TERM,
          "%s voted for %s and for %s in term %d".formatted(member, first, candidate, term));
    }
  }

  /** A candidate's own vote counts only now, because it asks for votes while it writes that one. */
  void onLeader(String member, long term) {
    onVote(member, term, member);
    String first = leaders.putIfAbsent(term, member);
    if (first != null && !first.equals(member)) {
      report(Invariant.ONE_LEADER_A_TERM, "%s and %s lead term %d".formatted(first, member, term));
    }
  }

  private void report(Invariant invariant, String found) {
    findings.report(invariant, group + ": " + found);
  }
}
