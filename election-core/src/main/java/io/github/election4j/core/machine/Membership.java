/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.core.machine.Change.Farewell;
import io.github.election4j.core.machine.Effect.MembersOutcome;
import io.github.election4j.core.machine.RoleState.Leader;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How a leader changes the members without a log, after Schultz et al. (design, section 5). A
 * quorum must first confirm, in one answer, the leader's term and exactly the current
 * configuration. Then one voter changes at a time.
 */
final class Membership {

  private final Node node;
  private final LeaderDuties duties;
  private final HandOver handOver;
  private final Founders founders;

  Membership(Node node, LeaderDuties duties, HandOver handOver, Founders founders) {
    this.node = node;
    this.duties = duties;
    this.handOver = handOver;
    this.founders = founders;
  }

  // ---- requests

  void onProposed(List<Member> members, long nowNanos) {
    if (!(node.role() instanceof Leader leading)) {
      tell(MembersOutcome.NOT_LEADER, node.whyNotAsked());
      return;
    }
    if (leading.handOver().isUnderWay()) {
      tell(MembersOutcome.NOT_LEADER, "this leader hands over: ask the next one");
      return;
    }
    Optional<String> fault = MembersPlan.faultOf(members, node.settings.minimumQuorum());
    if (fault.isPresent()) {
      tell(MembersOutcome.REFUSED, fault.get());
      return;
    }
    node.remain(
        leading.with(
            leading.change().withWanted(members.stream().map(Members::newcomer).toList())));
    advance(nowNanos);
  }

  // ---- steps

  /** Takes the next step if the last one is confirmed. */
  void advance(long nowNanos) {
    if (!(node.role() instanceof Leader now) || isSettled(now)) {
      return;
    }
    noteConfirmation(nowNanos);
    if (!(node.role() instanceof Leader leading)
        || node.durable.isStaging()
        || !mayChange(leading, nowNanos)) {
      return;
    }
    if (hasSomebodyToIdentify(leading) || founders.isOpen()) {
      write(withIdentities(leading));
    } else if (leading.change().wanted().isPresent()) {
      walk(leading, leading.change().wanted().get(), nowNanos);
    }
  }

  private void noteConfirmation(long nowNanos) {
    if (!(node.role() instanceof Leader leading) || !isConfirmed(leading)) {
      return;
    }
    if (leading.change().previous().isPresent()) {
      node.remain(leading.with(leading.change().confirmed()));
      duties.renewLease(nowNanos);
    }
    reportConfirmed();
  }

  private void reportConfirmed() {
    if (node.role() instanceof Leader leading && leading.change().reportDue()) {
      node.remain(leading.with(leading.change().reported()));
      String confirmed = node.configuration().id().toString();
      node.tell(new Effect.Announce(new ElectionEvent.MembersConfirmed(node.term(), confirmed)));
      tell(
          MembersOutcome.STEP_CONFIRMED,
          "configuration %s is confirmed by a quorum".formatted(confirmed));
    }
  }

  /**
   * Whether a change may begin. The current configuration is confirmed, and the promises to earlier
   * leaders have run out. After two steps their quorums might share no voter with the new ones.
   */
  private boolean mayChange(Leader leading, long nowNanos) {
    return leading.tenure().isActive(nowNanos)
        && Moments.isDue(leading.tenure().start().exclusiveFromNanos(), nowNanos)
        && !leading.handOver().isUnderWay()
        && leading.change().previous().isEmpty()
        && isConfirmed(leading);
  }

  /** Whether a quorum, this node included, has the current configuration on disk. */
  private boolean isConfirmed(Leader leading) {
    if (!node.durableConfigurationId().equals(node.configuration().id())) {
      return false;
    }
    Set<String> confirming = new HashSet<>(Set.of(node.self));
    for (ConfigurationMember member : node.configuration().members()) {
      if (holdsCurrent(leading, member.id())) {
        confirming.add(member.id());
      }
    }
    return Quorum.isReached(node.configuration(), node.settings.minimumQuorum(), confirming);
  }

  /** An answer counts only for the configuration that it names. */
  private boolean holdsCurrent(Leader leading, String peer) {
    return leading.rounds().isHeldBy(peer, node.configuration().id());
  }

  /**
   * Records the identities of the state directories, so that a wiped disk is recognised (design,
   * section 5 rule 13). The voters stay the same. The first new version also ends the founding.
   */
  private Configuration withIdentities(Leader leading) {
    return node.configuration()
        .mapMembers(
            member ->
                isToBeIdentified(leading, member)
                    ? node.withDeclaredPriority(member).withIdentity(identityOf(member))
                    : member);
  }

  private boolean hasSomebodyToIdentify(Leader leading) {
    for (ConfigurationMember member : node.configuration().members()) {
      if (isToBeIdentified(leading, member)) {
        return true;
      }
    }
    return false;
  }

  /**
   * A founder is identified when it has answered, so that one version has them all. A later member
   * must hold the configuration first: it may have left, and come back with another directory.
   */
  private boolean isToBeIdentified(Leader leading, ConfigurationMember member) {
    return !member.isIdentified()
        && identityOf(member) != ConfigurationMember.UNKNOWN_IDENTITY
        && (member.identity() == ConfigurationMember.UNKNOWN_IDENTITY
            || holdsCurrent(leading, member.id()));
  }

  private long identityOf(ConfigurationMember member) {
    return node.incarnations().identityOf(member.id());
  }

  boolean isSettled(Leader leading) {
    return !leading.change().isUnderWay() && !hasSomebodyToIdentify(leading) && !founders.isOpen();
  }

  private void walk(Leader leading, List<ConfigurationMember> wanted, long nowNanos) {
    MembersPlan plan =
        new MembersPlan(
            node.configuration(),
            wanted,
            node.self,
            node.settings.minimumQuorum(),
            peer -> handOver.isReady(leading, peer, nowNanos));
    switch (plan.next()) {
      case MembersPlan.Step step -> write(step.configuration());
      case MembersPlan.Wait ignored -> {}
      case MembersPlan.LeaveLast ignored -> {
        if (handOver.hasSuccessor(leading, nowNanos)) {
          handOver.onAsked(Optional.empty(), nowNanos);
        }
      }
      case MembersPlan.Done ignored -> {
        node.remain(leading.with(leading.change().withoutWanted()));
        tell(
            MembersOutcome.DONE,
            "configuration %s with the wanted members is in force"
                .formatted(node.configuration().id()));
      }
    }
  }

  /**
   * Writes the next configuration. Until it is durable, the leader leads with the current one and
   * shows no other.
   */
  private void write(Configuration next) {
    long version = node.configuration().id().version() + 1;
    node.durable.stage(next.withId(new ConfigurationId(node.term(), version)));
  }

  /** Puts the written configuration in force, and sends it to all members, old and new. */
  void onDurable(long nowNanos) {
    Configuration before = node.configuration();
    if (!(node.role() instanceof Leader leading) || !node.durable.enforceStaged()) {
      return;
    }
    Change change = leading.change().written(farewell(leading, before, nowNanos));
    if (before.voters().equals(node.configuration().voters())) {
      node.remain(leading.with(change));
    } else {
      Change unconfirmed = change.unconfirmed(before, leaseBefore(leading, before, nowNanos));
      node.remain(
          leading
              .with(unconfirmed)
              .with(leading.rounds().withElectorateSince(node.peekNextRound())));
    }
    node.tell(new Effect.Announce(Members.changed(node.term(), node.configuration())));
    duties.sendHeartbeats(nowNanos);
    duties.renewLease(nowNanos);
    noteConfirmation(nowNanos);
    handOver.onConfigured(nowNanos);
  }

  /**
   * The change does not shorten earlier promises. A sole voter needed none, so its lease ends like
   * one that begins now.
   */
  private long leaseBefore(Leader leading, Configuration before, long nowNanos) {
    return before.voterCount() == 1
        ? nowNanos + node.settings.leaseNanos()
        : leading.tenure().leaseUntilNanos();
  }

  private Farewell farewell(Leader leading, Configuration before, long nowNanos) {
    Farewell old = leading.change().farewell();
    Set<String> leaving = new HashSet<>();
    if (!Moments.isDue(old.untilNanos(), nowNanos)) {
      leaving.addAll(old.members());
    }
    before.members().forEach(member -> leaving.add(member.id()));
    node.configuration().members().forEach(member -> leaving.remove(member.id()));
    return leaving.isEmpty()
        ? Farewell.NONE
        : new Farewell(
            Set.copyOf(leaving), nowNanos + 2 * node.settings.timing().maxElectionNanos());
  }

  private void tell(MembersOutcome outcome, String detail) {
    node.tell(new Effect.MembersProgress(outcome, detail));
  }
}
