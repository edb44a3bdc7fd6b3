/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.cluster;

import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.core.replicas.facts.AddressBook;
import io.github.election4j.core.replicas.facts.Contact;
import io.github.election4j.core.replicas.facts.Situation;
import io.github.election4j.core.replicas.facts.Times;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.List;

/**
 * Decides whether a cluster without a leader can never elect one (design, section 8 rule 4). A
 * false positive is as harmful as a crash of this member. A false negative leaves the processes
 * without a leader.
 *
 * <p>A voter counts as lost if another process answers at its address. It also counts as lost if it
 * has been silent for {@link Times#LOST_VOTER_SILENCE}, and an answer of the list includes this
 * member but omits that voter.
 */
public final class LostMajority {

  private LostMajority() {}

  /** The members that decide it: the voters, or all while the first leader still needs all. */
  public static List<ConfigurationMember> needed(NodeStatus status) {
    return status.configuration().members().stream()
        .filter(member -> member.voter() || status.isBootstrapping())
        .toList();
  }

  static boolean isLost(Situation situation, AddressBook book) {
    NodeStatus status = situation.status();
    long origin = status.configuration().origin();
    if (!situation.isLeaderlessForLong()
        || book.freshReports(situation.nowNanos())
            .anyMatch(report -> report.leader().isPresent() && report.origin() == origin)) {
      return false;
    }
    List<ConfigurationMember> needed = needed(status);
    long left = needed.stream().filter(member -> !isGone(member, situation, book)).count();
    return left < (status.isBootstrapping() ? needed.size() : status.configuration().quorum());
  }

  private static boolean isGone(ConfigurationMember member, Situation situation, AddressBook book) {
    NodeStatus status = situation.status();
    if (member.id().equals(status.sender().id())) {
      return !status.isMember();
    }
    long sinceNanos = situation.leaderlessSinceNanos().orElseThrow();
    Configuration ours = status.configuration();
    Contact contact = book.of(member);
    boolean replaced =
        contact
            .reportAfter(sinceNanos)
            .filter(
                report -> report.identity() != member.identity() || report.hasOtherCluster(ours))
            .isPresent();
    boolean removed =
        situation.nowNanos() - sinceNanos > Times.LOST_VOTER_SILENCE
            && contact.reportAfter(situation.nowNanos() - Times.LOST_VOTER_SILENCE).isEmpty()
            && book.isOmittedSince(contact, sinceNanos);
    return replaced || removed;
  }
}
