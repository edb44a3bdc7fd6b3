/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.WireLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether this replica may propose a first configuration (design, section 8 rule 5, A
 * cluster is bootstrapped only by all).
 */
final class ReplicaBootstrap {

  private final AddressBook book;

  /** How long a process runs before it reports {@code EMPTY}, for messages. */
  private final long emptyAfterNanos;

  ReplicaBootstrap(AddressBook book, long emptyAfterNanos) {
    this.book = book;
    this.emptyAfterNanos = emptyAfterNanos;
  }

  /**
   * Whether this replica has the lowest listed address. Only that one proposes, and asks all
   * others.
   */
  boolean isProposer() {
    List<Address> listed = book.listed();
    return !listed.isEmpty() && listed.getFirst().equals(book.self());
  }

  /**
   * The founders, or none. Safety: each must have reported {@code EMPTY} <em>before</em> the latest
   * lookup began. That lookup then describes a moment at which all of them ran without a cluster.
   * An earlier one could name the address of a process that has since passed its cluster on to one
   * that it omits.
   */
  List<ConfigurationMember> founders(long nowNanos) {
    List<Address> listed = book.listed();
    if (!isProposer() || obstacle(nowNanos).isPresent()) {
      return List.of();
    }
    long lookupNanos = book.lookupNanos().orElseThrow();
    if (!listed.stream().allMatch(address -> address.wasEmptyAt(lookupNanos))) {
      return List.of();
    }
    List<Address> ranked =
        listed.stream().sorted(Comparator.comparing(address -> !isEligible(address))).toList();
    List<ConfigurationMember> founders = new ArrayList<>();
    for (Address address : ranked) {
      founders.add(
          MemberChoice.member(address, founders.size() < MemberChoice.voterCount(ranked.size())));
    }
    return founders;
  }

  private static boolean isEligible(Address address) {
    return address.report().filter(Report::eligible).isPresent();
  }

  /** Whether only a lookup is missing, which begins after the last report. */
  boolean needsLookup(long nowNanos) {
    return isProposer() && obstacle(nowNanos).isEmpty() && founders(nowNanos).isEmpty();
  }

  /**
   * What a bootstrap waits for, as the end of a sentence. Empty if this replica knows of nothing.
   */
  Optional<String> obstacle(long nowNanos) {
    List<Address> listed = book.listed();
    if (!book.self().isInLatestList()) {
      return Optional.of("until the list names its own address, " + book.self().member.address());
    }
    if (listed.size() > WireLimits.MAX_MEMBERS) {
      return Optional.of(
          "until the list has at most %d addresses".formatted(WireLimits.MAX_MEMBERS));
    }
    List<String> silent =
        addressesOf(listed.stream().filter(each -> each.isSilent(nowNanos)).toList());
    if (!silent.isEmpty()) {
      return Optional.of(
          "for a reply from %s, or until the list has omitted that for %d s"
              .formatted(String.join(", ", silent), seconds(emptyAfterNanos)));
    }
    for (Address address : listed) {
      Optional<Report.State> state = address.report().map(Report::state);
      if (state.isEmpty() || state.get() == Report.State.STARTING) {
        return Optional.of(
            "until every listed process has run for %d s".formatted(seconds(emptyAfterNanos)));
      }
      if (state.get() != Report.State.EMPTY) {
        return Optional.of(
            "for %s, which has a cluster without a leader, or is closing"
                .formatted(address.member.address()));
      }
    }
    return listed.stream().anyMatch(ReplicaBootstrap::isEligible)
        ? Optional.empty()
        : Optional.of("until a listed process is eligible");
  }

  /** At most three, so that a message stays short. */
  private static List<String> addressesOf(List<Address> addresses) {
    return addresses.stream().limit(3).map(each -> each.member.address()).toList();
  }

  private static long seconds(long nanos) {
    return Math.ceilDiv(nanos, 1_000_000_000L);
  }
}
