/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.internal.engine.Providers;
import io.github.election4j.internal.engine.SoleFounder;
import io.github.election4j.internal.settings.SettingPart;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.wire.WireLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Validates the list of members with which a member is started. */
final class FounderRules {

  private static final int FEWEST_EXPECTED = 2;

  private final Faults faults;
  private final Optional<TransportProvider> transport;
  private final Providers providers;

  /**
   * Creates rules that add their errors to {@code faults}. If {@code transport} is empty, addresses
   * are not validated; the missing transport has already been reported as an error.
   */
  FounderRules(Faults faults, Optional<TransportProvider> transport, Providers providers) {
    this.faults = faults;
    this.transport = transport;
    this.providers = providers;
  }

  /** Validates the initial members of a cluster, which must include this member. */
  void checkFounders(String ownId, List<Member> founders, int minimumQuorum) {
    if (ownId.isEmpty() && founders.isEmpty()) {
      faults.add(
          "replicas",
          Optional.empty(),
          "expected the addresses of the peers: call replicas(addresses). Persistent members need"
              + " an {id} and {members} instead");
      return;
    }
    if (!WireLimits.isName(ownId)) {
      faults.add("id", ownId, WireLimits.NAME_RULE);
    }
    if (founders.isEmpty()) {
      faults.add(
          "members",
          founders,
          "expected a member(id, address) for every member, including this one, or joining(address)"
              + " to join a running cluster");
      return;
    }
    if (founders.stream().noneMatch(member -> member.id().equals(ownId))) {
      faults.add(
          "id", ownId, "expected one of the members " + founders.stream().map(Member::id).toList());
    }
    List<Fault> ofMembers = MembershipRules.faults(founders, minimumQuorum, this::addressFault);
    faults.addAll(ofMembers);
    if (ofMembers.isEmpty()) {
      transport.ifPresent(provider -> checkPlaces(provider, founders));
    }
  }

  /** Requires at least a majority, because fewer voters cannot elect a leader anyway. */
  void checkMinimumFounders(int count, List<Member> founders) {
    long voters = founders.stream().filter(Member::voter).count();
    if (voters > 0 && (count <= voters / 2 || count > voters)) {
      faults.add(
          "minimumFounders",
          count,
          "expected %d to %d: at least a majority of the listed voters, and at most all of them"
              .formatted(voters / 2 + 1, voters));
    }
  }

  /**
   * Adds an error if the addresses of two members resolve to the same destination, because a single
   * process would then receive the requests for both members.
   */
  private void checkPlaces(TransportProvider provider, List<Member> founders) {
    Map<String, Set<String>> places =
        providers.destinations(provider, founders.stream().map(Member::address).toList());
    Map<String, Member> known = new HashMap<>();
    for (Member member : founders) {
      for (String place : places.getOrDefault(member.address(), Set.of())) {
        Member other = known.putIfAbsent(place, member);
        if (other != null && !other.equals(member)) {
          faults.add(
              SettingPart.MEMBER_ADDRESS.subject(member.id()),
              member.address(),
              "expected an address that member '%s' does not use: this address and %s both resolve to %s"
                  .formatted(other.id(), other.address(), place));
          break;
        }
      }
    }
  }

  /**
   * Validates the settings of a member that discovers the other initial members. The configured
   * member list must contain only the member itself.
   */
  void checkExpecting(String ownId, List<Member> named, int count, int minimumQuorum) {
    // Accept priority 0 (a witness, which never leads), because a discovered member can lead.
    checkFounders(
        ownId,
        named.stream()
            .map(self -> self.priority() == 0 ? self.withPriority(Member.DEFAULT_PRIORITY) : self)
            .toList(),
        1);
    int fewest = Math.max(FEWEST_EXPECTED, minimumQuorum);
    if (count < fewest) {
      faults.add(
          "expectMembers", count, "expected at least %d members to discover".formatted(fewest));
    }
    if (named.size() > 1) {
      faults.add(
          "members",
          named.stream().map(Member::id).toList(),
          "expected only this member, because {expectMembers} finds the others");
    }
  }

  /**
   * Validates the settings of a member that joins a running cluster. No other members may be
   * configured.
   */
  void checkJoining(Member self, boolean knowsOthers) {
    faults.addAll(MembershipRules.faults(self, this::addressFault));
    if (knowsOthers) {
      faults.add(
          "joining",
          self.address(),
          "expected no other members: a joining member gets the list from the leader");
    }
  }

  /** Adds an error if the transport refuses to listen for this member. */
  void checkListening(Member self) {
    transport
        .filter(provider -> addressFault(self.address()).isEmpty())
        .flatMap(provider -> providers.listeningFault(provider, self.address()))
        .ifPresent(fault -> faults.addAll(List.of(fault)));
  }

  boolean isLocal(String address) {
    return SoleFounder.isLocal(address, transport.map(TransportProvider::name).orElse(""));
  }

  Optional<String> addressFault(String address) {
    return transport.flatMap(provider -> providers.addressFault(provider, address));
  }
}
