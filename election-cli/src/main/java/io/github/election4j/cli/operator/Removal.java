/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import io.github.election4j.Member;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The voters that lose their vote in a change of the members, and what their removal would wait
 * for. A leader keeps a request after the command has ended, so a removal that waits would take a
 * healthy voter away when nobody expects it.
 */
record Removal(Configuration current, List<Member> wanted) {

  /** The voters that leave or become observers. */
  List<ConfigurationMember> leavers() {
    return current.members().stream()
        .filter(ConfigurationMember::voter)
        .filter(voter -> wantedVoters().stream().noneMatch(one -> one.id().equals(voter.id())))
        .toList();
  }

  private List<Member> wantedVoters() {
    return wanted.stream().filter(Member::voter).toList();
  }

  /**
   * A leaver whose address goes to another member has ended, even if the leader has not noticed.
   */
  List<ConfigurationMember> healthyLeavers(MemberAnswer leader) {
    return leavers().stream()
        .filter(leaver -> leader.hasHeardFrom(leaver.id()))
        .filter(
            leaver ->
                wanted.stream()
                    .noneMatch(one -> !one.id().equals(leaver.id()) && leaver.isAt(one.address())))
        .toList();
  }

  /** The members to request first: new and moved voters beside the healthy leavers. */
  Optional<List<Member>> preparation(MemberAnswer leader) {
    List<ConfigurationMember> kept = healthyLeavers(leader);
    if (kept.isEmpty() || wantedVoters().stream().allMatch(this::votesAlready)) {
      return Optional.empty();
    }
    List<Member> members = new ArrayList<>(wanted);
    for (ConfigurationMember leaver : kept) {
      members.removeIf(member -> member.id().equals(leaver.id()));
      members.add(new Member(leaver.id(), leaver.address(), leaver.priority(), true));
    }
    return Optional.of(members);
  }

  private boolean votesAlready(Member member) {
    return current
        .member(member.id())
        .filter(known -> known.voter() && known.isAt(member.address()))
        .isPresent();
  }

  /** Why the remaining voters are no majority; empty if they are one. */
  Optional<String> obstacle(MemberAnswer leader) {
    List<ConfigurationMember> kept = healthyLeavers(leader);
    List<String> voters = wantedVoters().stream().map(Member::id).toList();
    List<String> unreachable = voters.stream().filter(id -> !leader.hasHeardFrom(id)).toList();
    int reachable = voters.size() - unreachable.size();
    // Without any voter the request is invalid, which the leader explains.
    if (kept.isEmpty() || voters.isEmpty() || reachable > voters.size() / 2) {
      return Optional.empty();
    }
    return Optional.of(
        "%s, because only %d of the %d remaining voters would count; expected a majority: first start, repair or remove '%s', then repeat the command"
            .formatted(keep(kept), reachable, voters.size(), String.join("', '", unreachable)));
  }

  /** For example "'c' keeps its vote". */
  static String keep(List<ConfigurationMember> voters) {
    return names(voters) + (voters.size() == 1 ? " keeps its vote" : " keep their votes");
  }

  static String names(List<ConfigurationMember> members) {
    return members.stream()
        .map(ConfigurationMember::id)
        .collect(Collectors.joining("', '", "'", "'"));
  }
}
