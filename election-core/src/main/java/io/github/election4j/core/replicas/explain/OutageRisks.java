/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.explain;

import io.github.election4j.core.replicas.discovery.ListRules;
import io.github.election4j.core.replicas.facts.AddressBook;
import io.github.election4j.core.replicas.facts.Contact;
import io.github.election4j.core.replicas.facts.ReplicaSettings;
import io.github.election4j.core.replicas.facts.Silence;
import io.github.election4j.core.replicas.facts.Times;
import io.github.election4j.core.replicas.members.Location;
import io.github.election4j.core.replicas.members.MemberFacts;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds what would leave the cluster of one leadership without a leader, before it happens. */
public final class OutageRisks {

  private final ReplicaSettings settings;
  private final AddressBook book;
  private final ListRules rules;

  /** When each kind of risk that holds now was first found. */
  private final Map<Class<?>, Long> sinceNanos = new HashMap<>();

  public OutageRisks(ReplicaSettings settings, AddressBook book, ListRules rules) {
    this.settings = settings;
    this.book = book;
    this.rules = rules;
  }

  /** The risks of the {@code wanted} members that have lasted for a while. */
  public List<Risk> find(List<ConfigurationMember> wanted, MemberFacts facts) {
    long now = facts.nowNanos();
    List<String> crashed =
        facts.select(each -> each.state().hasCrashed()).stream()
            .map(ConfigurationMember::id)
            .toList();
    List<ConfigurationMember> running =
        wanted.stream().filter(each -> !crashed.contains(each.id())).toList();
    int spareVoters = votersOf(running) - (votersOf(wanted) / 2 + 1);
    List<Risk> found =
        Stream.of(
                spareVoters > 0 ? oneDomain(running, spareVoters) : noSpareVoter(running, wanted),
                silentAddresses(now))
            .flatMap(Optional::stream)
            .toList();
    sinceNanos.keySet().retainAll(found.stream().map(Object::getClass).toList());
    found.forEach(risk -> sinceNanos.putIfAbsent(risk.getClass(), now));
    return found.stream()
        .filter(
            risk -> now - sinceNanos.getOrDefault(risk.getClass(), now) >= Times.MIN_RISK_DURATION)
        .toList();
  }

  private static int votersOf(List<ConfigurationMember> members) {
    return (int) members.stream().filter(ConfigurationMember::voter).count();
  }

  /** The sole replica of a fixed list depends on no other process. */
  private Optional<Risk> noSpareVoter(
      List<ConfigurationMember> running, List<ConfigurationMember> wanted) {
    return !rules.followsProcesses() && book.listSize() <= 1
        ? Optional.empty()
        : Optional.of(
            new Risk.NoSpareVoter(
                running.size(), votersOf(running), votersOf(wanted), book.listSize()));
  }

  /** Ranges of addresses count beside nodes, but not beside zones that the user has named. */
  private Optional<Risk> oneDomain(List<ConfigurationMember> running, int spareVoters) {
    if (running.stream().anyMatch(member -> Location.of(book.of(member)).hasZone())) {
      Optional<Risk> ofZone = fatal(votersBy(Location::zone, running), spareVoters, true);
      if (ofZone.isPresent() || settings.zone().isPresent()) {
        return ofZone;
      }
    }
    Collection<List<String>> ranges = votersBy(Location::range, running);
    // A single range says nothing: it may be a network of many machines.
    return ranges.size() == 1 ? Optional.empty() : fatal(ranges, spareVoters, false);
  }

  /** The addresses of the voters in each domain that has a member. */
  private Collection<List<String>> votersBy(
      Function<Location, Object> domain, List<ConfigurationMember> members) {
    Map<Object, List<String>> voters = new LinkedHashMap<>();
    for (ConfigurationMember member : members) {
      List<String> here =
          voters.computeIfAbsent(
              domain.apply(Location.of(book.of(member))), any -> new ArrayList<>());
      if (member.voter()) {
        here.add(member.address());
      }
    }
    return voters.values();
  }

  private static Optional<Risk> fatal(
      Collection<List<String>> domains, int spareVoters, boolean areZones) {
    return domains.stream()
        .filter(voters -> voters.size() > spareVoters)
        .findFirst()
        .map(voters -> new Risk.OneFailureDomain(voters, areZones));
  }

  /** A stale list includes a process that has ended for the staleness, which is no fault. */
  private Optional<Risk> silentAddresses(long nowNanos) {
    long forNanos = Math.max(Times.MIN_ADDRESS_SILENCE, settings.times().bootstrapWaitNanos());
    List<Silence> silent =
        Contact.silences(
            book.others()
                .filter(each ->
                    each.entry().isInLatestAnswer() && each.hasFailedFor(forNanos, nowNanos)),
            nowNanos);
    return silent.isEmpty()
        ? Optional.empty()
        : Optional.of(new Risk.SilentAddresses(silent, book.listSize()));
  }

  /** The other leader gives way only if its own list includes this leader, so this may last. */
  public Optional<Risk> secondCluster(Configuration ours, long nowNanos) {
    return book.others()
        .filter(rules::isOursAndInLatestAnswer)
        .filter(contact ->
            contact
                .freshReport(nowNanos)
                .filter(report -> report.leader().isPresent() && report.hasOtherCluster(ours))
                .isPresent())
        .findFirst()
        .map(contact -> new Risk.SecondCluster(contact.address()));
  }
}
