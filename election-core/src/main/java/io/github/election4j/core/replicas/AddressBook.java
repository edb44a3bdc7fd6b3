/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.Member;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.WireLimits;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The addresses that a replica knows, ordered by id: listed ones, members, and callers. */
final class AddressBook {

  /** Bounds the memory that callers with made-up ids can consume. */
  private static final int MAX_ADDRESSES = 4 * WireLimits.MAX_MEMBERS;

  private final Address self;
  private final long stalenessNanos;

  /** How long an omitted address still counts. Safety: a leader there may have shown a lease. */
  private final long keptNanos;

  private final Map<String, Address> addresses = new TreeMap<>();

  /** When the latest lookup began that has returned addresses. */
  private OptionalLong lookupNanos = OptionalLong.empty();

  AddressBook(Member self, long stalenessNanos, long keptNanos) {
    this.keptNanos = keptNanos;
    this.stalenessNanos = stalenessNanos;
    this.self = new Address(self);
    addresses.put(self.id(), this.self);
  }

  Address self() {
    return self;
  }

  long stalenessNanos() {
    return stalenessNanos;
  }

  OptionalLong lookupNanos() {
    return lookupNanos;
  }

  /**
   * Takes the result of a lookup. An empty one is a fault of the name service, and changes nothing.
   */
  void onListed(List<Member> listed, long startedNanos, long nowNanos) {
    if (listed.isEmpty()) {
      return;
    }
    Set<String> ids = new HashSet<>();
    for (Member member : listed) {
      ids.add(member.id());
      of(member).onListed(nowNanos);
    }
    addresses.values().stream()
        .filter(address -> !ids.contains(address.id()))
        .forEach(address -> address.onOmitted(startedNanos - keptNanos));
    lookupNanos = OptionalLong.of(startedNanos);
  }

  /** Whether a lookup that began after a moment names this replica and omits another. */
  boolean isOmittedSince(Address address, long nanos) {
    return lookupNanos.isPresent()
        && lookupNanos.getAsLong() - nanos >= 0
        && self.isInLatestList()
        && !address.isInLatestList();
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

  Optional<Address> find(String id) {
    return Optional.ofNullable(addresses.get(id));
  }

  Collection<Address> all() {
    return addresses.values();
  }

  Stream<Address> others() {
    return addresses.values().stream().filter(address -> !address.equals(self));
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
