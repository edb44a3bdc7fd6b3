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

  /** When the first answer came, or the first since {@link #forgetList}. */
  private long firstAnswerNanos;

  /** The node of this replica's pod, once an answer has shown that pod. */
  private Optional<String> node = Optional.empty();

  /** The address of this replica's pod in the latest answer, which may not be this replica's. */
  private Optional<String> podAddress = Optional.empty();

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

  Optional<String> node() {
    return node;
  }

  Optional<String> podAddress() {
    return podAddress;
  }

  /**
   * Takes the answer of a lookup. An address that it omits stays listed for the bootstrap wait,
   * because the next answer may come from a cache that still has it. This replica's own address
   * counts as omitted if a list of pods has only other pods there.
   */
  void onListed(Listing answer, long startedNanos, long nowNanos) {
    Set<String> ids = answer.members().stream().map(Member::id).collect(Collectors.toSet());
    Map<String, List<ListedPod>> pods = answer.podsById();
    Optional<ListedPod> own =
        pods.getOrDefault(self.id(), List.of()).stream().filter(this::isOwn).findFirst();
    if (settings.listsPods() && own.isEmpty()) {
      // Safety: the record of an ended pod may still have this address. Once that record is gone,
      // nothing would show this process to the others.
      ids.remove(self.id());
    }
    node = own.map(ListedPod::node).or(() -> node);
    podAddress = answer.pods().stream().filter(this::isOwn).map(ListedPod::address).findFirst();
    Lookup lookup = new Lookup(startedNanos, ids.contains(self.id()));
    answer.members().forEach(this::of);
    for (Address address : addresses.values()) {
      if (ids.contains(address.id())) {
        address.onListed(lookup, pods.getOrDefault(address.id(), List.of()), nowNanos);
      } else {
        address.onOmitted(startedNanos - settings.bootstrapWaitNanos(), nowNanos);
      }
    }
    firstAnswerNanos = latest.isEmpty() ? nowNanos : firstAnswerNanos;
    latest = Optional.of(lookup);
    latestSize = ids.size();
  }

  private boolean isOwn(ListedPod pod) {
    return settings.pod().filter(own -> own.uid().equals(pod.uid())).isPresent();
  }

  /** Drops all answers, for a replica that stops looking up and would later act on old ones. */
  void forgetList() {
    addresses.values().forEach(Address::forgetListing);
    latest = Optional.empty();
    latestSize = 0;
  }

  /**
   * Whether this replica may found or join a cluster. Safety: a pod that the API server has not
   * recorded yet is in nobody's list, so others could bootstrap beside it (design, section 8 rule
   * 9, Pods).
   */
  boolean mayTakePart() {
    return !settings.listsPods() || self.isInLatestList();
  }

  /**
   * Whether the list shows that the process of an address's latest report is of this application
   * (design, section 8 rule 7, Applications). A stale list may name an address that another
   * application has taken since. So the list must name the process's pod, or the process must have
   * been there for the staleness, or its own list must name both addresses too.
   */
  boolean showsAsOwn(Address address) {
    if (!mayTakePart()) {
      return false;
    }
    if (isKnownByPod(address)) {
      return address.namesPodOfReport();
    }
    return address.isListed()
        && address.report().filter(Report::isUnconfirmed).isEmpty()
        && address
            .namingBeforeReport()
            .filter(
                lookup -> mustName(lookup, address) || (address.listsBoth() && lookup.namesSelf()))
            .isPresent();
  }

  /** As {@link #showsAsOwn}, and the latest answer has the address. */
  boolean showsAsOwnNow(Address address) {
    return address.isInLatestList() && showsAsOwn(address);
  }

  /**
   * Whether the latest answer has this address. If the process there has reported its pod, the
   * answer must have that pod.
   */
  boolean namesProcess(Address address) {
    return address.isInLatestList() && (!isKnownByPod(address) || address.namesPodOfReport());
  }

  /**
   * Whether both this replica and the process at an address list pods. During a rolling update from
   * a DNS name, the old processes do not.
   */
  private boolean isKnownByPod(Address address) {
    return settings.listsPods() && address.report().flatMap(Report::podUid).isPresent();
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
    return self.isInLatestList() && !mayBeCutOff() && !address.isListed();
  }

  private boolean mayBeCutOff() {
    return !settings.listsPods() && TRUNCATED_SIZES.contains(latestSize);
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

  /**
   * The addresses that a bootstrap needs, this replica's included (design, section 8 rule 5). The
   * argument needs only those of the latest answer.
   */
  List<Address> neededForBootstrap(long nowNanos) {
    return addresses.values().stream()
        .filter(each -> isNeededForBootstrap(each, nowNanos))
        .toList();
  }

  /**
   * Safety: a leader at an omitted address may have shown a lease until just before that answer.
   * And if the answer is partial, a process there may still run.
   */
  private boolean isNeededForBootstrap(Address address, long nowNanos) {
    boolean answers = address.freshReport(nowNanos).isPresent() && showsAsOwn(address);
    return address.isInLatestList()
        || address.wasOmittedWithin(settings.leaseWaitNanos(), nowNanos)
        || (address.isListed() && (mayBeCutOff() || answers));
  }

  /**
   * Whether a leader that had ended before the first answer, and so was never listed, may have a
   * lease.
   */
  boolean mayHaveMissedLease(long nowNanos) {
    return settings.source() != ReplicaSettings.Source.FIXED_LIST
        && nowNanos - firstAnswerNanos < settings.leaseWaitNanos();
  }

  /** Whether the latest answer has the addresses of these members, and no other. */
  boolean namesExactly(Configuration members) {
    return latestSize == members.members().size()
        && members.members().stream().allMatch(member -> of(member).isInLatestList());
  }

  /** Whether a process calls, and the latest answer does not name both it and this replica. */
  boolean hasUnnamedCaller(long nowNanos) {
    return others()
        .anyMatch(
            address ->
                address.freshInquiry(nowNanos).isPresent()
                    && !(self.isInLatestList() && namesProcess(address)));
  }

  void forgetUnused(Configuration members, long nowNanos) {
    addresses
        .values()
        .removeIf(
            address ->
                !address.equals(self)
                    && !members.names(address.id())
                    && address.isUnused(nowNanos)
                    && !isNeededForBootstrap(address, nowNanos));
  }
}
