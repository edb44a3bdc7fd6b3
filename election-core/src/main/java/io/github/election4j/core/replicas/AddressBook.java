/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.WireLimits;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The addresses that a replica knows, ordered by id: listed ones, members, and callers. */
final class AddressBook {

  /** Bounds the memory that callers with made-up ids can consume. */
  private static final int MAX_ADDRESSES = 4 * WireLimits.MAX_MEMBERS;

  /** Route 53 returns at most eight addresses, and the resolver of musl 48. */
  private static final Set<Integer> TRUNCATED_SIZES = Set.of(8, 48);

  private final ReplicaSettings settings;
  private final Address self;
  private final Map<String, Address> addresses = new TreeMap<>();
  private Optional<Lookup> latest = Optional.empty();
  private int latestSize;

  AddressBook(ReplicaSettings settings) {
    this.settings = settings;
    self = new Address(settings.self());
    addresses.put(self.id(), self);
  }

  Address self() {
    return self;
  }

  Optional<Lookup> latestLookup() {
    return latest;
  }

  /** The number of addresses in the latest answer. */
  int latestSize() {
    return latestSize;
  }

  /**
   * Takes the result of a lookup. An empty one is a fault of the name service, and changes nothing.
   * Safety: an omitted address stays listed for the bootstrap wait, because a leader there may have
   * shown a lease.
   */
  void onListed(List<Member> listed, long startedNanos, long nowNanos) {
    if (listed.isEmpty()) {
      return;
    }
    Set<String> ids = listed.stream().map(Member::id).collect(Collectors.toSet());
    Lookup lookup = new Lookup(startedNanos, ids.contains(self.id()));
    listed.forEach(member -> of(member).onListed(lookup, nowNanos));
    addresses.values().stream()
        .filter(address -> !ids.contains(address.id()))
        .forEach(address -> address.onOmitted(startedNanos - settings.bootstrapWaitNanos()));
    latest = Optional.of(lookup);
    latestSize = ids.size();
  }

  /** Drops all answers, for a replica that stops looking up and would later act on old ones. */
  void forgetList() {
    addresses.values().forEach(Address::forgetListing);
    latest = Optional.empty();
    latestSize = 0;
  }

  /**
   * Whether the list shows that the process of an address's latest report is of this application
   * (design, section 8 rule 7, Applications). A stale list may name an address that another
   * application has taken since. So the process must have been there for the staleness, or its own
   * list must name both addresses too.
   */
  boolean showsAsOwn(Address address) {
    boolean listsBoth =
        address.report().flatMap(Report::details).filter(ReportDetails::listsBoth).isPresent();
    return address.isListed()
        && address.report().filter(Report::isUnconfirmed).isEmpty()
        && address
            .namingBeforeReport()
            .filter(lookup -> mustName(lookup, address) || (listsBoth && lookup.namesSelf()))
            .isPresent();
  }

  /** Whether the list would name the process of an address's latest report if it were ours. */
  boolean showsAsForeign(Address address) {
    return isOmitted(address)
        && address.report().isPresent()
        && mustName(latest.orElseThrow(), address);
  }

  /** As {@link #showsAsForeign}, for a process that has been at its address since a moment. */
  boolean showsAsForeign(Address address, long sinceNanos) {
    return isOmitted(address) && isOmittedSince(address, sinceNanos + settings.stalenessNanos());
  }

  /** Whether a complete answer names this replica, and no recent one has named an address. */
  private boolean isOmitted(Address address) {
    return self.isInLatestList() && !TRUNCATED_SIZES.contains(latestSize) && !address.isListed();
  }

  /** Whether the process of the latest report had run for the staleness when a lookup began. */
  private boolean mustName(Lookup lookup, Address address) {
    long untilReportNanos = address.reportNanos() - lookup.startedNanos();
    long uptimeAtLookupNanos =
        address.uptimeNanos() - Math.max(untilReportNanos, settings.onAnyClock(untilReportNanos));
    return uptimeAtLookupNanos >= settings.withDrift(settings.stalenessNanos());
  }

  /** Whether a lookup that began after a moment names this replica and omits another. */
  boolean isOmittedSince(Address address, long nanos) {
    return latest
            .filter(lookup -> lookup.startedNanos() - nanos >= 0 && lookup.namesSelf())
            .isPresent()
        && !address.isInLatestList();
  }

  /** Whether the latest lookup names this replica and another. */
  boolean namesSelfAnd(Member other) {
    Address address = addresses.get(other.id());
    return self.isInLatestList() && address != null && address.isInLatestList();
  }

  void onInquiry(Inquiry inquiry, long nowNanos) {
    if (addresses.size() < MAX_ADDRESSES || addresses.containsKey(inquiry.caller().id())) {
      of(inquiry.caller()).onInquiry(inquiry, nowNanos);
    }
  }

  Address of(Member member) {
    return addresses.computeIfAbsent(member.id(), id -> new Address(member));
  }

  Address of(ConfigurationMember member) {
    return of(Member.of(member.id(), member.address()));
  }

  Collection<Address> all() {
    return addresses.values();
  }

  Stream<Address> others() {
    return addresses.values().stream().filter(address -> !address.equals(self));
  }

  /** The other members of a configuration whose processes have reported to this replica. */
  Stream<Address> reporters(Configuration members) {
    return others()
        .filter(
            address ->
                address
                    .report()
                    .filter(
                        report -> Configurations.records(members, address.id(), report.identity()))
                    .isPresent());
  }

  List<Address> listed() {
    return addresses.values().stream().filter(Address::isListed).toList();
  }

  void forgetUnused(Configuration members, long nowNanos) {
    addresses
        .values()
        .removeIf(
            address ->
                !address.equals(self)
                    && !members.names(address.id())
                    && address.isUnused(nowNanos));
  }
}
