/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.cluster;

import io.github.election4j.Member;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.core.replicas.discovery.ListRules;
import io.github.election4j.core.replicas.facts.AddressBook;
import io.github.election4j.core.replicas.facts.Contact;
import io.github.election4j.core.replicas.facts.ReplicaSettings;
import io.github.election4j.core.replicas.facts.Report;
import io.github.election4j.core.replicas.facts.Situation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Knows the clusters of this replica's application, by their origins (design, section 8 rule 7,
 * Applications). Safety: a replica that joined another application's cluster could lead it, beside
 * the leader of its own.
 *
 * <p>A replica follows only the reports of such a cluster to its leader, which a stale list need
 * not include. So a replica without a working list joins no cluster.
 *
 * <p>A new replica that has not guessed its address is admitted at once while some listed member
 * has run for the staleness, as in a rolling update. If all members are younger, it waits until its
 * own list and the leader's list both include the two of them, or until a member has run for the
 * staleness.
 */
public final class OwnClusters {

  private final AddressBook book;
  private final ListRules rules;
  private final long keptNanos;

  /** When a member of each cluster was last judged to be ours. */
  private final Map<Long, Long> provedNanos = new HashMap<>();

  public OwnClusters(ReplicaSettings settings, AddressBook book, ListRules rules) {
    this.book = book;
    this.rules = rules;
    // The listed member may close at once, so the proof is kept until a correct list must include
    // the cluster's leader.
    keptNanos = settings.times().bootstrapWaitNanos();
  }

  public void update(long nowNanos) {
    provedNanos.values().removeIf(nanos -> nowNanos - nanos > keptNanos);
    book.others()
        .filter(rules::isOursAndInLatestAnswer)
        .flatMap(contact -> contact.freshReport(nowNanos).stream())
        .filter(Report::hasCluster)
        .forEach(report -> provedNanos.put(report.origin(), nowNanos));
  }

  public void forget() {
    provedNanos.clear();
  }

  /** Whether this replica belongs to a cluster, or has none and may join that cluster. */
  public boolean accepts(long origin, NodeStatus status) {
    return status.hasCluster()
        ? origin == status.configuration().origin()
        : provedNanos.containsKey(origin);
  }

  /** The leader that this replica hears, or else the latest that an accepted cluster reports. */
  public Optional<Contact> leader(Situation situation) {
    NodeStatus status = situation.status();
    return Situation.leaderOf(status)
        .or(() -> reportedLeader(report -> accepts(report.origin(), status), situation.nowNanos()))
        .map(book::of);
  }

  /**
   * A listed leader that any process reports. It is worth a call, because a follower has no list,
   * whereas the leader's list is recent and may include this replica.
   */
  public Optional<Contact> listedLeader(long nowNanos) {
    return reportedLeader(report -> true, nowNanos)
        .map(book::of)
        .filter(leader -> leader.entry().isInLatestAnswer());
  }

  private Optional<Member> reportedLeader(Predicate<Report> counts, long nowNanos) {
    return book.freshReports(nowNanos)
        .filter(report ->
            report.leader().filter(each -> !each.id().equals(book.self().id())).isPresent())
        .filter(counts)
        .max(Comparator.comparingLong(Report::term))
        .flatMap(Report::leader);
  }
}
