/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.wire.ConfigurationMember;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what would leave the cluster of one leadership without a leader, before it happens. */
final class OutageCautions {

  /** While members come and go, a cluster is short of voters for a few round trips. */
  private static final long MIN_DURATION_NANOS = 500_000_000;

  /** A process is listed before it starts, and a short list's wait is less than a start takes. */
  private static final long MIN_SILENCE_NANOS = 10_000_000_000L;

  private static final int FEWEST_WITH_SPARE = 3;

  private final ReplicaSettings settings;
  private final AddressBook book;

  /** When each danger that holds now was first found. */
  private final Map<Caution.Kind, Long> sinceNanos = new EnumMap<>(Caution.Kind.class);

  OutageCautions(ReplicaSettings settings, AddressBook book) {
    this.settings = settings;
    this.book = book;
  }

  /** Judges the {@code wanted} members, of which the {@code crashed} ones do not answer. */
  List<Caution> find(List<ConfigurationMember> wanted, List<Address> crashed, long nowNanos) {
    int voters = (int) wanted.stream().filter(ConfigurationMember::voter).count();
    List<ConfigurationMember> running =
        wanted.stream().filter(each -> !crashed.contains(book.of(each))).toList();
    int spareVoters =
        (int) running.stream().filter(ConfigurationMember::voter).count() - (voters / 2 + 1);
    List<Caution> found =
        Stream.of(
                spareVoters > 0 ? oneDomain(running, spareVoters) : noSpareVoter(running, voters),
                silentAddresses(nowNanos))
            .flatMap(Optional::stream)
            .toList();
    sinceNanos.keySet().retainAll(found.stream().map(Caution::kind).toList());
    found.forEach(caution -> sinceNanos.putIfAbsent(caution.kind(), nowNanos));
    return found.stream()
        .filter(
            caution ->
                nowNanos - sinceNanos.getOrDefault(caution.kind(), nowNanos) >= MIN_DURATION_NANOS)
        .toList();
  }

  /** The sole replica of a fixed list depends on no other process. */
  private Optional<Caution> noSpareVoter(List<ConfigurationMember> running, int voters) {
    if (settings.source() == ReplicaSettings.Source.FIXED_LIST && book.latestSize() <= 1) {
      return Optional.empty();
    }
    String summary =
        switch (running.size()) {
          case 1 -> "Only 1 replica is reachable.";
          case 2 -> "Only 2 replicas are reachable.";
          default ->
              "Only %d of %d voters are reachable."
                  .formatted(running.stream().filter(ConfigurationMember::voter).count(), voters);
        };
    return Optional.of(
        new Caution(
            Caution.Kind.NO_SPARE_VOTER,
            new Explanation(
                summary,
                "Another crash can leave the cluster without a leader. "
                    + remedy(running.size()))));
  }

  private String remedy(int running) {
    if (running == 1
        && book.latestSize() == 1
        && settings.source() == ReplicaSettings.Source.DNS_NAME) {
      return "This is a cluster of one, because %s has no other address. If other replicas run, the name hides them, and each will lead. Set minimumFounders (--minimum-founders) to 2 unless one replica is intended."
          .formatted(settings.listName());
    }
    return Math.max(running, book.latestSize()) < FEWEST_WITH_SPARE
        ? "Run at least three replicas."
        : "Start the missing replicas.";
  }

  /** A single range of addresses says nothing: it may be a network of many machines. */
  private Optional<Caution> oneDomain(List<ConfigurationMember> running, int spareVoters) {
    Map<List<Integer>, List<String>> votersByDomain = new LinkedHashMap<>();
    boolean zones = false;
    for (ConfigurationMember member : running) {
      Location location = Location.of(book.of(member));
      zones |= location.hasZone();
      List<String> voters =
          votersByDomain.computeIfAbsent(location.failureDomain(), domain -> new ArrayList<>());
      if (member.voter()) {
        voters.add(member.address());
      }
    }
    if (!zones && votersByDomain.size() == 1) {
      return Optional.empty();
    }
    String summary =
        zones ? "The voters %s are in one zone." : "The voters %s are in one range of addresses.";
    String details =
        zones
            ? "Its loss would leave the cluster without a leader. Run replicas in three zones or"
                + " more."
            : "If that is one node or zone, its loss would leave the cluster without a leader."
                + " Spread the replicas over three or more, or name their zones with replicaZone"
                + " (--replica-zone).";
    return votersByDomain.values().stream()
        .filter(voters -> voters.size() > spareVoters)
        .findFirst()
        .map(
            voters ->
                new Caution(
                    Caution.Kind.ONE_FAILURE_DOMAIN,
                    new Explanation(summary.formatted(String.join(", ", voters)), details)));
  }

  /** A stale list names a process that has ended for the staleness, which is no fault. */
  private Optional<Caution> silentAddresses(long nowNanos) {
    long forNanos = Math.max(MIN_SILENCE_NANOS, settings.bootstrapWaitNanos());
    List<Address> silent =
        book.others()
            .filter(each -> each.isInLatestList() && each.hasFailedFor(forNanos, nowNanos))
            .toList();
    return silent.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Caution(
                Caution.Kind.SILENT_ADDRESS,
                Silences.waitingFor(silent, book.latestSize(), settings, nowNanos)
                    .withMoreDetails(
                        "Until then, no new cluster can be bootstrapped if this one loses its"
                            + " majority.")));
  }
}
