/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The members that one leadership wants (design, section 8 rule 2, The leader keeps the members).
 * The machine gets there by one voter at a time.
 */
final class MemberChoice {

  static final int MAX_MEMBERS = 100;

  /** With fewer voters, no crash is survived. So a silent voter stays while it is one of these. */
  private static final int MIN_REDUNDANT_VOTERS = 3;

  private static final long MIN_SILENCE_NANOS = 3_000_000_000L;

  /**
   * Votes move for a better spread, or to an eligible observer, only after the members and the
   * eligibility of the voters have been the same for this long.
   */
  private static final long SETTLED_NANOS = 1_000_000_000;

  private final AddressBook book;
  private final ReplicaSettings settings;
  private final Lookups lookups;

  /** The identities of the members that this leader has dropped although they answered. */
  private Set<Long> unlisted = Set.of();

  /** When this leader first saw each member, by its identity. */
  private Map<Long, Long> knownSinceNanos = Map.of();

  private ConfigurationId configuration = ConfigurationId.NONE;
  private List<ConfigurationMember> ineligibleVoters = List.of();

  /** When {@link #configuration} or {@link #ineligibleVoters} has last changed. */
  private long changedNanos;

  /** The number of other voters when this leader began to leave. */
  private OptionalInt otherVotersAtClose = OptionalInt.empty();

  /** The candidates among which no move was found. The search is too costly for each review. */
  private List<VoterChoice.Candidate> withoutMove = List.of();

  /** A member that stays, as the leader sees it now. */
  private record Candidate(
      ConfigurationMember member, boolean self, boolean eligible, boolean responsive) {}

  /** The current members that do not stay, but may keep a vote. */
  private record Departing(List<ConfigurationMember> silent, List<ConfigurationMember> closing) {}

  MemberChoice(AddressBook book, Lookups lookups, ReplicaSettings settings) {
    this.lookups = lookups;
    this.settings = settings;
    this.book = book;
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

    if (!current.id().equals(configuration)) {
      configuration = current.id();
      changedNanos = nowNanos;
      withoutMove = List.of();
    }
    if (leaving && otherVotersAtClose.isEmpty()) {
      otherVotersAtClose = OptionalInt.of(current.voterCount() - 1);
    }
    List<Candidate> staying = new ArrayList<>();
    Departing voters = new Departing(new ArrayList<>(), new ArrayList<>());
    for (ConfigurationMember member : current.members()) {
      if (member.id().equals(status.sender().id())) {
        if (!leaving) {
          staying.add(new Candidate(member, true, status.eligible(), true));
        }
      } else if (hasCrashed(member, status, nowNanos)) {
        if (member.voter()
            && !isReplaced(member, status)
            && !book.isOmittedSince(book.of(member), heardNanos(member, status))) {
          voters.silent.add(member);
        }
      } else if (!isClosing(member)) {
        staying.add(candidate(member, status, nowNanos));
      } else if (member.voter() && !isSilent(member, status, nowNanos)) {
        voters.closing.add(member);
      }
    }
    return assign(withoutUnlisted(staying), voters, status, nowNanos);
  }

  /** The members of the latest {@link #choose} that have ended without a close. */
  List<Address> crashedMembers(NodeStatus status, long nowNanos) {
    return status.configuration().members().stream()
        .filter(
            member ->
                !member.id().equals(status.sender().id()) && hasCrashed(member, status, nowNanos))
        .map(book::of)
        .toList();
  }

  /** Whether a member has not replied to this leader yet, and may do so at any moment. */
  boolean awaitsReply(NodeStatus status, long nowNanos) {
    return status.configuration().members().stream()
        .filter(member -> !member.id().equals(status.sender().id()))
        .anyMatch(member -> isAwaited(member, status, nowNanos));
  }

  private boolean isAwaited(ConfigurationMember member, NodeStatus status, long nowNanos) {
    return follower(member, status).isEmpty()
        && nowNanos - knownSince(member) < status.timing().maxElectionNanos();
  }

  private List<ConfigurationMember> assign(
      List<Candidate> staying, Departing departing, NodeStatus status, long nowNanos) {
    List<Address> applicants = applicants(status.configuration(), nowNanos);
    int available = staying.size() + applicants.size();
    boolean leaving = staying.stream().noneMatch(Candidate::self);
    List<ConfigurationMember> kept =
        available == MIN_REDUNDANT_VOTERS - 1
            ? departing.silent.stream().limit(1).toList()
            : List.of();
    int stayingVoters = (int) staying.stream().filter(each -> each.member.voter()).count();
    int count = VoterChoice.voterCount(available + kept.size()) - kept.size();
    List<ConfigurationMember> stillNeeded = List.of();
    if (leaving && available > 0) {
      // This leader may be killed at any moment, and the others must then have the majority that a
      // crash would have left them. So it only replaces voters, or makes one if there is no other.
      count = Math.max(1, otherVotersAtClose.orElseThrow());
      stillNeeded = departing.closing;
      kept = List.of();
    } else if (!departing.closing.isEmpty()) {
      // A closing voter may be killed at any moment, so it goes before any other vote is taken or
      // given: an observer may be closing too. Only a majority that needs a newcomer gets one
      // first.
      List<Candidate> quiet =
          staying.stream().filter(each -> each.member.voter() && !each.responsive).toList();
      if (quiet.stream().anyMatch(each -> isAwaited(each.member, status, nowNanos))) {
        // A voter's first reply is still due, so it is unknown whether a newcomer is needed.
        return status.configuration().members();
      }
      count = quiet.isEmpty() ? stayingVoters : Math.max(count, stayingVoters);
    }
    List<Address> voters = chooseVoters(staying, count, leaving, nowNanos);
    List<ConfigurationMember> wanted = new ArrayList<>();
    staying.forEach(each -> wanted.add(each.member.asVoter(voters.contains(book.of(each.member)))));
    stillNeeded.stream().limit(Math.max(0, count - voters.size())).forEach(wanted::add);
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

  private List<Address> chooseVoters(
      List<Candidate> staying, int count, boolean leaving, long nowNanos) {
    List<VoterChoice.Candidate> candidates =
        staying.stream()
            .filter(each -> each.member.voter() || each.responsive)
            .map(
                each ->
                    new VoterChoice.Candidate(
                        book.of(each.member), each.eligible, each.self, each.member.voter()))
            .toList();
    List<Candidate> current = staying.stream().filter(each -> each.member.voter()).toList();
    noteEligibility(current, nowNanos);
    boolean recent = nowNanos - changedNanos < SETTLED_NANOS;
    if (recent
        && current.size() == count
        && current.stream().anyMatch(each -> each.eligible && each.responsive)) {
      // A closing voter replies as ineligible before it has reported its close. The observer that
      // would replace it may be closing too, and a kill of both would then cost the majority.
      return current.stream().map(each -> book.of(each.member)).toList();
    }
    List<Address> voters = VoterChoice.choose(candidates, count);
    boolean settled =
        !leaving
            && !recent
            && candidates.stream().allMatch(each -> each.votes() == voters.contains(each.address()))
            && staying.stream().allMatch(each -> hasReported(each.member));
    if (!settled || candidates.equals(withoutMove)) {
      return voters;
    }
    List<Address> moved = VoterChoice.withOneMove(voters, candidates);
    withoutMove = moved.equals(voters) ? candidates : List.of();
    return moved;
  }

  private void noteEligibility(List<Candidate> voters, long nowNanos) {
    List<ConfigurationMember> ineligible =
        voters.stream().filter(each -> !each.eligible).map(Candidate::member).toList();
    if (!ineligible.equals(ineligibleVoters)) {
      ineligibleVoters = ineligible;
      changedNanos = nowNanos;
    }
  }

  /** The members whose zones this leader does not know yet. */
  List<Address> unreportedMembers(NodeStatus status) {
    return status.configuration().members().stream()
        .filter(member -> !hasReported(member))
        .map(book::of)
        .toList();
  }

  private boolean hasReported(ConfigurationMember member) {
    return book.of(member)
        .report()
        .filter(report -> report.identity() == member.identity())
        .isPresent();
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

  private boolean isClosing(ConfigurationMember member) {
    return hasReported(member)
        && book.of(member).report().orElseThrow().state() == Report.State.LEAVING;
  }

  /** A report from before a member's latest reply may be that of an earlier process. */
  private boolean isReplaced(ConfigurationMember member, NodeStatus status) {
    return book.of(member)
        .reportAfter(heardNanos(member, status) - 1)
        .filter(report -> report.identity() != member.identity())
        .isPresent();
  }

  private boolean hasCrashed(ConfigurationMember member, NodeStatus status, long nowNanos) {
    return !isClosing(member) && (isReplaced(member, status) || isSilent(member, status, nowNanos));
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
    if (settings.listsPods()) {
      // A leader that alone has lost the API server, or its permission, would otherwise admit
      // nobody.
      return book.namesProcess(address) || (lookups.failure().isPresent() && address.listsBoth());
    }
    return settings.stalenessNanos() > 0 ? !book.showsAsForeign(address) : address.isListed();
  }

  private static boolean mayJoin(Address address, Report report, Configuration current) {
    return report.state() != Report.State.LEAVING
        && !report.hasOtherCluster(current)
        && !Configurations.records(current, address.id(), report.identity());
  }
}
