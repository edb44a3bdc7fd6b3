/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;

import io.github.election4j.ElectionSettings;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Changes the members of all groups, and keeps asking each leader for the wanted list. A change
 * begins only when the one before has reached everybody, so a lost disk never costs a quorum.
 */
final class Operator {

  private static final long SYNC_NANOS = 150 * MILLISECOND;
  private static final int MIN_VOTERS = 3;

  private final RunContext run;
  private final List<Host> hosts;
  private final List<Member> wanted;
  private boolean settled;

  private boolean bootstrapped;

  /** Founders that have lost their disks, and are removed once they have heard of their cluster. */
  private List<Host> emptyFounders = List.of();

  /**
   * Members that have lost their disks, and are added under their old ids once they are removed.
   */
  private List<Member> returning = List.of();

  Operator(RunContext run, List<Host> hosts, List<Member> members) {
    this.run = run;
    this.hosts = hosts;
    wanted = new ArrayList<>(members);
  }

  boolean hasBootstrapped() {
    return bootstrapped;
  }

  /** Whether a quorum of the founders is empty, and relies on being called by its cluster. */
  boolean hasEmptyFounders() {
    return !emptyFounders.isEmpty();
  }

  /** Asks the leaders now, and again for the rest of the run. */
  void sync() {
    for (ElectionSettings election : run.plan().elections()) {
      for (Host host : hosts) {
        host.member(election.group())
            .filter(member -> member.view().role() == Role.LEADER && !hasWanted(member))
            .ifPresent(leader -> leader.command(new Input.MembersProposed(wanted)));
      }
    }
    if (hasEmptyFounders() && emptyFounders.stream().allMatch(this::hasLeftBootstrap)) {
      returning = emptyFounders.stream().flatMap(host -> find(host).stream()).toList();
      wanted.removeAll(returning);
      emptyFounders = List.of();
      onChanged();
    }
    settled =
        settled
            || (!hasEmptyFounders()
                && hosts.stream().filter(host -> find(host).isPresent()).allMatch(this::hasWanted));
    bootstrapped |= settled;
    if (settled && !returning.isEmpty()) {
      wanted.addAll(returning);
      returning = List.of();
      onChanged();
    }
    run.timeline().after(SYNC_NANOS, this::sync);
  }

  /** Whether a group has an active leader, and all wanted members follow it in the wanted list. */
  boolean isHealthy(String group) {
    List<Optional<SimulatedMember>> members =
        hosts.stream()
            .filter(host -> find(host).isPresent())
            .map(host -> host.member(group))
            .toList();
    Optional<NodeView> leader =
        members.stream()
            .flatMap(Optional::stream)
            .filter(SimulatedMember::isActive)
            .map(SimulatedMember::view)
            .findFirst();
    return leader.isPresent()
        && returning.isEmpty()
        && !hasEmptyFounders()
        && members.stream()
            .allMatch(member ->
                member
                    .filter(this::hasWanted)
                    .filter(each -> each.view().leader().equals(leader.get().leader()))
                    .isPresent());
  }

  private boolean hasWanted(Host host) {
    return run.plan().elections().stream()
        .allMatch(election ->
            host.member(election.group())
                .filter(member ->
                    versionOf(member) > ConfigurationId.FIRST.version() && hasWanted(member))
                .isPresent());
  }

  private boolean hasWanted(SimulatedMember member) {
    Configuration shown = member.view().cluster().configuration();
    return shown.members().size() == wanted.size()
        && wanted.stream()
            .allMatch(each -> shown.names(each.id()) && shown.isVoter(each.id()) == each.voter());
  }

  private Optional<Member> find(Host host) {
    return wanted.stream().filter(member -> member.id().equals(host.self().id())).findFirst();
  }

  /** Adds, promotes, demotes or removes the member of a host, if that is allowed now. */
  void change(Host host) {
    Optional<Member> present = find(host);
    boolean votes = present.filter(Member::voter).isPresent();
    if (!settled || (votes && wanted.stream().filter(Member::voter).count() <= MIN_VOTERS)) {
      return;
    }
    present.ifPresent(wanted::remove);
    if (!votes) {
      wanted.add(present.isEmpty() && run.dice().oneIn(2) ? host.self().asObserver() : host.self());
    } else if (!run.dice().oneIn(3)) {
      wanted.add(host.self().asObserver());
    }
    onChanged();
  }

  /** Replaces the member of a host by one with an empty disk, if that is allowed now. */
  void replace(Host host, long downNanos) {
    Optional<Member> present = find(host);
    if (settled && present.isPresent() && host.running().isPresent()) {
      boolean keepsId = isIdentifiedEverywhere(host) && run.dice().oneIn(2);
      host.replace(keepsId, downNanos);
      // As the manual says: the faults go on, and could hide its cluster from a lone founder.
      if (run.plan().founders() == 1) {
        host.forgetFounders();
      }
      wanted.remove(present.get());
      if (keepsId) {
        returning = List.of(present.get());
      } else {
        wanted.add(present.get().voter() ? host.self() : host.self().asObserver());
      }
      onChanged();
    }
  }

  /** Wipes a quorum of the listed founders, if the other voters are a majority without them. */
  void loseFounders(long downNanos) {
    List<Host> lost =
        hosts.stream()
            .filter(
                host -> host.isFounder() && find(host).isPresent() && host.running().isPresent())
            .limit(run.plan().founders() / 2 + 1)
            .toList();
    long voters = wanted.stream().filter(Member::voter).count();
    if (settled
        && lost.size() > run.plan().founders() / 2
        && 2L * lost.size() < voters
        && lost.stream().allMatch(this::isIdentifiedEverywhere)) {
      lost.forEach(host -> host.replace(true, downNanos));
      emptyFounders = lost;
      settled = false;
    }
  }

  private boolean hasLeftBootstrap(Host host) {
    return run.plan().elections().stream()
        .map(election -> host.member(election.group()))
        .allMatch(member ->
            member.filter(each -> versionOf(each) != ConfigurationId.FIRST.version()).isPresent());
  }

  private static long versionOf(SimulatedMember member) {
    return member.view().cluster().configuration().id().version();
  }

  /** Only a recorded identity tells an empty disk from the original one. */
  private boolean isIdentifiedEverywhere(Host lost) {
    return hosts.stream()
        .filter(host -> find(host).isPresent())
        .flatMap(host -> run.plan().elections().stream().map(each -> host.member(each.group())))
        .allMatch(member ->
            member
                .flatMap(each -> each.view().cluster().configuration().member(lost.self().id()))
                .filter(ConfigurationMember::isIdentified)
                .isPresent());
  }

  private void onChanged() {
    settled = false;
    run.trace().add("wanted", ByteTrace.idsOf(wanted));
  }
}
