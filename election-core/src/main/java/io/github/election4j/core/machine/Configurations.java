/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Converts between the API's {@link Member} lists and {@link Configuration}s. */
public final class Configurations {

  /**
   * The seed of the 64-bit FNV-1a hash from which a configuration's origin is computed. That hash
   * is strong enough to distinguish a mistyped list of founders from the correct list.
   */
  private static final long ORIGIN_SEED = 0xcbf29ce484222325L;

  private static final long ORIGIN_PRIME = 0x100000001b3L;

  private Configurations() {}

  /**
   * Returns the first configuration for a configured list of founders, or {@link
   * Configuration#NONE} if the list is empty.
   */
  public static Configuration bootstrap(List<Member> founders) {
    return founders.isEmpty()
        ? Configuration.NONE
        : withOrigin(founders.stream().map(Configurations::founder).toList());
  }

  /**
   * The first configuration of discovered founders. Its negative origin distinguishes it from a
   * configured list with the same members, to which other rules apply.
   */
  public static Configuration discovered(List<Member> founders) {
    Configuration first = bootstrap(founders);
    return new Configuration(first.id(), first.origin() | Long.MIN_VALUE, first.members());
  }

  /**
   * Returns the first configuration for replicas. The rules for discovered lists apply to it. The
   * members' identities are hashed into the origin, so later processes at the same addresses form a
   * different cluster.
   */
  static Configuration ofReplicas(List<ConfigurationMember> founders) {
    Configuration first = withOrigin(founders);
    long origin = first.origin();
    for (ConfigurationMember member : first.members()) {
      origin = (origin ^ member.identity()) * ORIGIN_PRIME;
    }
    return new Configuration(first.id(), origin | Long.MIN_VALUE, first.members());
  }

  /** Whether a configuration has a member with this id and this identity. */
  public static boolean records(Configuration configuration, String id, long identity) {
    return configuration.member(id).filter(member -> member.identity() == identity).isPresent();
  }

  /** The configuration that a request carries, if any. */
  public static Optional<Configuration> shownIn(PeerRequest request) {
    return switch (request) {
      case PeerRequest.PreVoteRequest preVote -> Optional.of(preVote.configuration());
      case PeerRequest.VoteRequest vote -> Optional.of(vote.configuration());
      case PeerRequest.Heartbeat heartbeat -> heartbeat.configuration();
      case PeerRequest.TimeoutNow _ -> Optional.empty();
    };
  }

  /**
   * Whether discovery may still set or replace {@code current}: it is empty, or it is a discovered
   * list with which no leader has been elected.
   */
  public static boolean allowsDiscovery(Configuration current) {
    return current.equals(Configuration.NONE)
        || (BootstrapState.isDiscovered(current) && !BootstrapState.hasElectedLeader(current));
  }

  /** Whether {@code current} is a discovered list whose bootstrap is still in progress. */
  public static boolean isDiscoveryInProgress(Configuration current) {
    return BootstrapState.isDiscovered(current) && BootstrapState.isInProgress(current);
  }

  /**
   * Whether two lists contain the same founders, ignoring the case of host names and the spelling
   * of IPv6 addresses. Lists that differ only in these ways still have different origins, because
   * the hash function must not change between releases. All members adopt the origin of the
   * election's winner.
   */
  static boolean areSameFounders(Configuration one, Configuration other) {
    return BootstrapState.isInProgress(one)
        && BootstrapState.isInProgress(other)
        && BootstrapState.isDiscovered(one) == BootstrapState.isDiscovered(other)
        && one.members().size() == other.members().size()
        && one.members().stream().allMatch(founder -> hasSameFounder(other, founder));
  }

  private static boolean hasSameFounder(Configuration list, ConfigurationMember founder) {
    return list.member(founder.id())
        .filter(same -> same.voter() == founder.voter() && same.isAt(founder.address()))
        .filter(same ->
            !same.isIdentified()
                || !founder.isIdentified()
                || same.identity() == founder.identity())
        .isPresent();
  }

  private static Configuration withOrigin(List<ConfigurationMember> founders) {
    Configuration first = new Configuration(ConfigurationId.FIRST, founders);
    long origin = ORIGIN_SEED;
    for (ConfigurationMember member : first.members()) {
      String text = member.id() + " " + member.address() + " " + member.voter() + ";";
      for (byte octet : text.getBytes(StandardCharsets.UTF_8)) {
        origin = (origin ^ (octet & 0xff)) * ORIGIN_PRIME;
      }
    }
    return new Configuration(first.id(), Math.max(1, origin & Long.MAX_VALUE), first.members());
  }

  public static List<Member> of(Configuration configuration) {
    return configuration.members().stream().map(Configurations::member).toList();
  }

  static ElectionEvent.MembersChanged changed(long term, Configuration configuration) {
    return new ElectionEvent.MembersChanged(term, configuration.id().toString(), of(configuration));
  }

  static ConfigurationMember founder(Member member) {
    return with(member, ConfigurationMember.UNKNOWN_IDENTITY);
  }

  public static ConfigurationMember newcomer(Member member) {
    return with(member, ConfigurationMember.EXPECTED_IDENTITY);
  }

  private static ConfigurationMember with(Member member, long identity) {
    return new ConfigurationMember(
        member.id(), member.address(), member.priority(), member.voter(), identity);
  }

  public static Member member(ConfigurationMember member) {
    return new Member(member.id(), member.address(), member.priority(), member.voter());
  }

  /**
   * Whether {@code self} was started with priority 0, although {@code configuration} lets it lead.
   * The priority of an initial member counts only once the leader has recorded its identity.
   */
  public static boolean isPromotedWitness(Member self, Configuration configuration) {
    return self.priority() == 0
        && configuration
            .member(self.id())
            .filter(own -> own.mayLead() && own.identity() != ConfigurationMember.UNKNOWN_IDENTITY)
            .isPresent();
  }
}
