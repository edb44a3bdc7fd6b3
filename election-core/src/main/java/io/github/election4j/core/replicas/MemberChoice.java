/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The members that one leadership wants (design, section 8 rule 2, The leader keeps the members).
 * The machine gets there by one voter at a time.
 */
final class MemberChoice {

  static final int MAX_MEMBERS = 100;
  private static final int MAX_VOTERS = 5;

  /** With fewer voters, no crash is survived. So a silent voter stays while it is one of these. */
  private static final int MIN_REDUNDANT_VOTERS = 3;

  private static final long MIN_SILENCE_NANOS = 3_000_000_000L;

  private final AddressBook book;
  private final ReplicaSettings settings;

  /** The identities of the members that this leader has dropped although they answered. */
  private Set<Long> unlisted = Set.of();

  /** When this leader first saw each member, by its identity. */
  private Map<Long, Long> knownSinceNanos = Map.of();

  /** A member, or a process that may become one, as the leader sees it now. */
  private record Candidate(
      ConfigurationMember member, boolean self, boolean eligible, boolean responsive) {}

  MemberChoice(AddressBook book, ReplicaSettings settings) {
    this.settings = settings;
    this.book = book;
  }

  /** The number of voters among so many members. An even number survives no more than one less. */
  static int voterCount(int members) {
    int count = Math.min(MAX_VOTERS, members);
    return Math.max(1, count % 2 == 0 ? count - 1 : count);
  }

  /** The process that has last reported at an address, as a member. */
  static ConfigurationMember member(Address address, boolean voter) {
    return new ConfigurationMember(
        address.id(),
        address.member.address(),
        Member.DEFAULT_PRIORITY,
        voter,
        address.report().orElseThrow().identity());
  }

  /** The wanted members, ordered by id. */
  List<ConfigurationMember> choose(NodeStatus status, boolean leaving, long nowNanos) {
    Configuration current = status.configuration();
    Map<Long, Long> known = new HashMap<>();
    current
        .members()
        .forEach(
            each ->
                known.put(
                    each.identity(), knownSinceNanos.getOrDefault(each.identity(), nowNanos)));
    knownSinceNanos = known;

    List<Candidate> staying = new ArrayList<>();
    List<ConfigurationMember> silentVoters = new ArrayList<>();
    for (ConfigurationMember member : current.members()) {
      if (member.id().equals(status.sender().id())) {
        if (!leaving) {
          staying.add(new Candidate(member, true, status.eligible(), true));
        }
      } else if (!hasEnded(member, status)) {
        if (!isSilent(member, status, nowNanos)) {
          staying.add(candidate(member, status, nowNanos));
        } else if (member.voter()
            && !book.isOmittedSince(book.of(member), heardNanos(member, status))) {
          silentVoters.add(member);
        }
      }
    }
    return assign(withoutUnlisted(staying), silentVoters, applicants(current, nowNanos), status);
  }

  /** Whether a member has not replied to this leader yet, and may do so at any moment. */
  boolean awaitsReply(NodeStatus status, long nowNanos) {
    return status.configuration().members().stream()
        .filter(member -> !member.id().equals(status.sender().id()))
        .anyMatch(
            member ->
                follower(member, status).isEmpty()
                    && nowNanos - knownSince(member) < status.timing().maxElectionNanos());
  }

  private List<ConfigurationMember> assign(
      List<Candidate> staying,
      List<ConfigurationMember> silentVoters,
      List<Address> applicants,
      NodeStatus status) {
    int available = staying.size() + applicants.size();
    int missing = MIN_REDUNDANT_VOTERS - available;
    List<ConfigurationMember> kept =
        missing == 1 && !silentVoters.isEmpty() ? silentVoters.subList(0, 1) : List.of();
    int voters = voterCount(available + kept.size()) - kept.size();

    List<ConfigurationMember> wanted = new ArrayList<>();
    for (Candidate each : ranked(staying).limit(MAX_MEMBERS).toList()) {
      boolean votes = voters > 0 && (each.member.voter() || each.responsive);
      voters -= votes ? 1 : 0;
      wanted.add(each.member.asVoter(votes));
    }
    if (wanted.stream().noneMatch(ConfigurationMember::voter)) {
      // This leader leaves, and nobody can take its vote yet.
      wanted.add(status.configuration().member(status.sender().id()).orElseThrow());
    }
    wanted.addAll(kept);
    // An id that is taken must leave the configuration before its next process can join.
    applicants.stream()
        .filter(address -> !status.configuration().names(address.id()))
        .limit(Math.max(0, MAX_MEMBERS - wanted.size()))
        .forEach(address -> wanted.add(member(address, false)));
    wanted.sort(Comparator.comparing(ConfigurationMember::id));
    return wanted;
  }

  /**
   * Eligible members first. Among equals the leader and the voters stay, so that little changes.
   */
  private static Stream<Candidate> ranked(List<Candidate> staying) {
    return staying.stream()
        .sorted(
            Comparator.comparing((Candidate each) -> !each.eligible)
                .thenComparing(each -> !each.self)
                .thenComparing(each -> !each.member.voter()));
  }

  /** A member that has not replied to this leader yet counts as eligible only if it votes. */
  private Candidate candidate(ConfigurationMember member, NodeStatus status, long nowNanos) {
    Optional<NodeStatus.Follower> follower = follower(member, status);
    long promptNanos = status.timing().minElectionNanos() + status.timing().heartbeatNanos();
    return new Candidate(
        member,
        false,
        follower.map(NodeStatus.Follower::eligible).orElse(member.voter()),
        follower.filter(each -> nowNanos - each.heardNanos() < promptNanos).isPresent());
  }

  /** Empty if the latest reply under its id is older than this member. */
  private Optional<NodeStatus.Follower> follower(ConfigurationMember member, NodeStatus status) {
    return Optional.ofNullable(status.leading().orElseThrow().followers().get(member.id()))
        .filter(each -> each.heardNanos() - knownSince(member) >= 0);
  }

  private long knownSince(ConfigurationMember member) {
    return Objects.requireNonNull(knownSinceNanos.get(member.identity()));
  }

  private long heardNanos(ConfigurationMember member, NodeStatus status) {
    return follower(member, status).map(NodeStatus.Follower::heardNanos).orElse(knownSince(member));
  }

  private boolean isSilent(ConfigurationMember member, NodeStatus status, long nowNanos) {
    return nowNanos - heardNanos(member, status) > silenceNanos(status);
  }

  /** After this long without a reply, a leader gives a member up. */
  static long silenceNanos(NodeStatus status) {
    return Math.max(MIN_SILENCE_NANOS, 2 * status.timing().maxElectionNanos());
  }

  /**
   * Whether a member is closing, or another process has answered at its address. A report from
   * before its latest reply may be that of an earlier process.
   */
  private boolean hasEnded(ConfigurationMember member, NodeStatus status) {
    Address address = book.of(member);
    return address
            .report()
            .filter(
                report ->
                    report.identity() == member.identity()
                        && report.state() == Report.State.LEAVING)
            .isPresent()
        || address
            .reportAfter(heardNanos(member, status) - 1)
            .filter(report -> report.identity() != member.identity())
            .isPresent();
  }

  /**
   * A partial answer of the name service must not make a minority the cluster, also not by one
   * member at a time.
   */
  private List<Candidate> withoutUnlisted(List<Candidate> staying) {
    List<Candidate> listed =
        staying.stream().filter(each -> each.self || !isUnlisted(each.member)).toList();
    Set<Long> dropped = new HashSet<>(unlisted);
    staying.forEach(each -> dropped.add(each.member.identity()));
    listed.forEach(each -> dropped.remove(each.member.identity()));
    if (listed.size() <= dropped.size()) {
      return staying;
    }
    unlisted = dropped;
    return listed;
  }

  private boolean isUnlisted(ConfigurationMember member) {
    return book.showsAsForeign(book.of(member), knownSince(member));
  }

  /** The members of the latest {@link #choose} that the list has omitted for the staleness. */
  List<Address> unlistedMembers(NodeStatus status) {
    return status.configuration().members().stream()
        .filter(this::isUnlisted)
        .map(book::of)
        .toList();
  }

  /** The processes that have answered at their address, ask to join, and may. */
  private List<Address> applicants(Configuration current, long nowNanos) {
    return book.others()
        .filter(
            address ->
                address.inquiryOfReporter(nowNanos).filter(Inquiry::wantsMembership).isPresent())
        .filter(
            address ->
                canName(address) && mayJoin(address, address.report().orElseThrow(), current))
        .toList();
  }

  /** Whether the list names a process, or is stale and may not name it yet. */
  private boolean canName(Address address) {
    return settings.stalenessNanos() > 0 ? !book.showsAsForeign(address) : address.isListed();
  }

  private static boolean mayJoin(Address address, Report report, Configuration current) {
    return report.state() != Report.State.LEAVING
        && !report.hasOtherCluster(current)
        && !Configurations.records(current, address.id(), report.identity());
  }
}
