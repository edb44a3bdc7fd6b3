/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.Member;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.core.replicas.cluster.ListingDoubt;
import io.github.election4j.core.replicas.cluster.OwnClusters;
import io.github.election4j.core.replicas.cluster.ReplicaBootstrap;
import io.github.election4j.core.replicas.cluster.Restarts;
import io.github.election4j.core.replicas.discovery.ListRules;
import io.github.election4j.core.replicas.explain.Wording;
import io.github.election4j.core.replicas.facts.AddressBook;
import io.github.election4j.core.replicas.facts.Inquiry;
import io.github.election4j.core.replicas.facts.ReplicaSettings;
import io.github.election4j.core.replicas.facts.ReplicaState;
import io.github.election4j.core.replicas.facts.Situation;
import java.util.Optional;

/** The parts of one policy that outlast its phases. */
final class Parts {

  final ReplicaSettings settings;
  final ReplicaState state = new ReplicaState();
  final AddressBook book;
  final ListRules rules;
  final OwnClusters clusters;
  final ReplicaBootstrap bootstrap;
  final Restarts restarts;
  final ListingDoubt doubt;
  final Wording wording;
  final Lookups lookups;
  final Inquiries inquiries;
  final PodNames podNames = new PodNames();

  Parts(ReplicaSettings settings) {
    this.settings = settings;
    book = new AddressBook(settings);
    rules = ListRules.of(settings, book);
    clusters = new OwnClusters(settings, book, rules);
    bootstrap = new ReplicaBootstrap(settings, book, rules);
    restarts = new Restarts(state, book, rules);
    doubt = new ListingDoubt(book, rules);
    wording = new Wording(settings, book, rules);
    lookups = new Lookups(book, rules, wording);
    inquiries = new Inquiries(settings.times(), state, book, rules, clusters);
  }

  /** This replica's leader, while that leader says that its list omits this replica. */
  Optional<Member> leaderThatOmitsSelf(NodeStatus status, long nowNanos) {
    return Situation.leaderOf(status)
        .filter(leader ->
            book.find(leader)
                .flatMap(contact -> contact.freshInquiry(nowNanos))
                .filter(Inquiry::saysUnlisted)
                .isPresent());
  }
}
