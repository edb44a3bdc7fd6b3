/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.WireLimits;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether this replica may propose a first configuration, or take one (design, section 8
 * rule 5, A cluster is bootstrapped only by all).
 */
final class ReplicaBootstrap {

  /** With the clocks of two other founders, the median is a right one if any one is wrong. */
  private static final int OTHER_CLOCKS = 2;

  private final AddressBook book;
  private final ReplicaSettings settings;

  ReplicaBootstrap(AddressBook book, ReplicaSettings settings) {
    this.book = book;
    this.settings = settings;
  }

  /**
   * Whether this replica has the lowest listed address. Only that one proposes, and asks all
   * others.
   */
  boolean isProposer(long nowNanos) {
    List<Address> listed = book.neededForBootstrap(nowNanos);
    return !listed.isEmpty() && listed.getFirst().equals(book.self());
  }

  /**
   * The founders, or none. Safety: each must have reported {@code EMPTY} <em>before</em> the latest
   * lookup began. That lookup then describes a moment at which all of them ran without a cluster.
   * An earlier one could name the address of a process that has since passed its cluster on to one
   * that it omits.
   */
  List<ConfigurationMember> founders(long nowNanos) {
    List<Address> listed = book.neededForBootstrap(nowNanos);
    if (!isProposer(nowNanos) || obstacle(nowNanos).isPresent()) {
      return List.of();
    }
    long lookupNanos = book.latestLookup().orElseThrow().startedNanos();
    if (!listed.stream().allMatch(address -> address.wasEmptyAt(lookupNanos))) {
      return List.of();
    }
    List<Address> voters =
        VoterChoice.choose(
            listed.stream()
                .map(each -> new VoterChoice.Candidate(each, isEligible(each), false, false))
                .toList(),
            VoterChoice.voterCount(listed.size()));
    return listed.stream().map(each -> MemberChoice.member(each, voters.contains(each))).toList();
  }

  private static boolean isEligible(Address address) {
    return address.report().filter(Report::eligible).isPresent();
  }

  /**
   * Whether this replica may take a first configuration from a sender. Its own list must name that
   * sender, and it must know enough clocks, because it may win the first election.
   */
  boolean accepts(Configuration founders, String sender) {
    int count = founders.members().size();
    return book.others()
            .anyMatch(
                address ->
                    address.id().equals(sender)
                        && (settings.listsPods() ? book.showsAsOwn(address) : address.isListed()))
        && count >= settings.minimumFounders()
        && book.reporters(founders).count() >= Math.min(OTHER_CLOCKS, count - 1);
  }

  /** Whether only a lookup is missing, which begins after the last report. */
  boolean needsLookup(long nowNanos) {
    return isProposer(nowNanos) && obstacle(nowNanos).isEmpty() && founders(nowNanos).isEmpty();
  }

  /**
   * What a bootstrap waits for, as the end of a sentence. Empty if this replica knows of nothing.
   */
  Optional<String> obstacle(long nowNanos) {
    List<Address> listed = book.neededForBootstrap(nowNanos);
    if (!book.self().isInLatestList()) {
      return Optional.of(untilListed());
    }
    if (listed.size() > WireLimits.MAX_MEMBERS) {
      return Optional.of(
          "until the list has at most %d addresses".formatted(WireLimits.MAX_MEMBERS));
    }
    if (book.latestSize() < settings.minimumFounders()) {
      return Optional.of(
          "until the list has %d addresses, as minimumFounders requires; it has %d"
              .formatted(settings.minimumFounders(), book.latestSize()));
    }
    List<Address> silent =
        listed.stream().filter(each -> each.silence(nowNanos).isPresent()).toList();
    if (!silent.isEmpty()) {
      return Optional.of("for a reply from " + Silences.describe(silent, nowNanos));
    }
    return listed.stream()
        .flatMap(address -> obstacleAt(address).stream())
        .findFirst()
        .or(
            () ->
                listed.stream().allMatch(Address::isEmpty)
                    ? Optional.empty()
                    : Optional.of(
                        "until every listed process has run for %d s"
                            .formatted(settings.bootstrapWaitSeconds())))
        .or(
            () ->
                book.mayHaveMissedLease(nowNanos)
                    ? Optional.of("until any lease from before its first lookup has expired")
                    : Optional.empty())
        .or(
            () ->
                listed.stream().anyMatch(ReplicaBootstrap::isEligible)
                    ? Optional.empty()
                    : Optional.of("until a listed process is eligible"));
  }

  private String untilListed() {
    String address = book.self().member.address();
    if (settings.pod().isEmpty()) {
      return "until the list names its own address, " + address;
    }
    if (book.latestLookup().isEmpty()) {
      return "for the first answer of the API server";
    }
    String until =
        "until the list shows its own pod, %s, at %s"
            .formatted(settings.pod().get().name(), address);
    return until
        + book.podAddress()
            .map(". It shows that pod at %s, so correct or remove replicaAddress"::formatted)
            .orElse(
                ". For that the pod must match the selector, and all its containers must have"
                    + " started");
  }

  /** The time until the bootstrap wait of every process is over, as far as they have reported. */
  long remainingWaitNanos(long nowNanos) {
    return book.neededForBootstrap(nowNanos).stream()
        .filter(address -> !address.isEmpty() && address.silence(nowNanos).isEmpty())
        .filter(address -> address.report().filter(report -> !report.hasCluster()).isPresent())
        .mapToLong(address -> settings.bootstrapWaitNanos() - address.identityNanos(nowNanos))
        .max()
        .orElse(0);
  }

  private Optional<String> obstacleAt(Address address) {
    String name = address.member.address();
    Optional<Report> report = address.report();
    // Safety: another application may have taken an address that only earlier answers have named.
    if (!address.isInLatestList() && !book.showsAsOwn(address)) {
      return Optional.of(
          "until the list has omitted %s for %d s".formatted(name, settings.leaseWaitSeconds()));
    }
    if (address.isInLatestList() && !book.namesProcess(address)) {
      return Optional.of(
          "until the list has the pod that now answers at %s, or drops the one that had this address"
              .formatted(name));
    }
    if (report.flatMap(Report::leader).isPresent()) {
      return Optional.of(
          "for %s, which has a leader, until the list shows whether that is this application's"
              .formatted(name));
    }
    if (report
        .filter(each -> each.hasCluster() || each.state() == Report.State.LEAVING)
        .isPresent()) {
      return Optional.of(
          "for %s, which has a cluster without a leader, or is closing".formatted(name));
    }
    if (address.lacksOwnPod(settings.bootstrapWaitNanos())) {
      return Optional.of(
          "for %s, whose own list has not shown its pod. That replica's log says why"
              .formatted(name));
    }
    return Optional.empty();
  }
}
