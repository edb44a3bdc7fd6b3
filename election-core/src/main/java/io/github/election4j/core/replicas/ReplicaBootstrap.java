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

  /** What a bootstrap waits for. Empty if this replica knows of nothing. */
  Optional<Explanation> obstacle(long nowNanos) {
    List<Address> listed = book.neededForBootstrap(nowNanos);
    if (!book.self().isInLatestList()) {
      return Optional.of(untilListed());
    }
    if (listed.size() > WireLimits.MAX_MEMBERS) {
      return waiting("until the list has at most %d addresses".formatted(WireLimits.MAX_MEMBERS));
    }
    if (book.latestSize() < settings.minimumFounders()) {
      return waiting(
          "until the list has %d addresses, as minimumFounders requires; it has %d"
              .formatted(settings.minimumFounders(), book.latestSize()));
    }
    List<Address> silent =
        listed.stream().filter(each -> each.silence(nowNanos).isPresent()).toList();
    if (!silent.isEmpty()) {
      return Optional.of(Silences.waitingFor(silent, listed.size(), settings, nowNanos));
    }
    return listed.stream()
        .flatMap(address -> obstacleAt(address).stream())
        .findFirst()
        .or(
            () ->
                listed.stream().allMatch(Address::isEmpty)
                    ? Optional.empty()
                    : waiting(
                        "until every listed replica has run for %d s"
                            .formatted(settings.bootstrapWaitSeconds())))
        .or(
            () ->
                book.mayHaveMissedLease(nowNanos)
                    ? waiting("until the lease of any earlier leader has expired")
                    : Optional.empty())
        .or(
            () ->
                listed.stream().anyMatch(ReplicaBootstrap::isEligible)
                    ? Optional.empty()
                    : waiting("until a replica is ready to lead"));
  }

  private static Optional<Explanation> waiting(String forWhat) {
    return Optional.of(new Explanation("Waiting " + forWhat + "."));
  }

  private Explanation untilListed() {
    String address = book.self().member.address();
    if (settings.pod().isEmpty()) {
      return new Explanation(
          "Waiting until %s includes this replica's address, %s."
              .formatted(settings.listName(), address));
    }
    if (book.latestLookup().isEmpty()) {
      return new Explanation("Waiting for the first answer of the API server.");
    }
    return new Explanation(
        "Waiting until the list includes this replica's pod, %s, at %s."
            .formatted(settings.pod().get().name(), address),
        book.podAddress()
            .map("The list has that pod at %s, so correct or remove replicaAddress."::formatted)
            .orElse("The pod must match the selector, and all its containers must have started."));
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

  private Optional<Explanation> obstacleAt(Address address) {
    String name = address.member.address();
    Optional<Report> report = address.report();
    // Safety: another application may have taken an address that only earlier answers have named.
    if (!address.isInLatestList() && !book.showsAsOwn(address)) {
      return waiting(
          "until %s has been off the list for %d s".formatted(name, settings.leaseWaitSeconds()));
    }
    if (address.isInLatestList() && !book.namesProcess(address)) {
      return waiting("until the list has the pod that now answers at %s".formatted(name));
    }
    if (report.flatMap(Report::leader).isPresent()) {
      return Optional.of(
          new Explanation(
              "Found a cluster at %s; waiting for discovery to confirm that it belongs to this application."
                  .formatted(name)));
    }
    if (report
        .filter(each -> each.hasCluster() || each.state() == Report.State.LEAVING)
        .isPresent()) {
      return waiting("for %s, which is stopping or has a cluster without a leader".formatted(name));
    }
    if (address.lacksOwnPod(settings.bootstrapWaitNanos())) {
      return waiting("for %s to find its own pod in the list".formatted(name))
          .map(wait -> wait.withMoreDetails("That replica's log says why it has not."));
    }
    return Optional.empty();
  }
}
