/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.Role;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.checks.Roster;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Leaves one node eligible, or none, while nothing else goes wrong, and checks who leads. */
record SoleEligible(FaultyCluster cluster, SplittableRandom random, long patienceNanos) {

  /**
   * From the state that the faults have left: the node may have an old term or old members. It is
   * excused if a change of members takes its right to lead.
   */
  void afterFaults() {
    Optional<SimulatedNode> chosen = anyThatMayLead();
    if (chosen.isPresent()) {
      SimulatedNode sole = chosen.get();
      cluster.nodes().forEach(node -> node.setEligible(node == sole));
      awaitActive(sole);
      cluster.nodes().forEach(node -> node.setEligible(true));
    }
  }

  /** From an agreed leader, which hands over to the only eligible node. Ends the run. */
  void afterCalm() {
    SimulatedNode leader = cluster.agreedLeader().orElseThrow();
    SimulatedNode sole = anyThatMayLead().orElse(leader);
    List<SimulatedNode> others =
        cluster.nodes().stream().filter(node -> node != sole && node != leader).toList();
    others.forEach(node -> node.setEligible(false));
    cluster.pass(2 * electionNanos());
    others.forEach(node -> cluster.checker().eligibility(node.index()).setKnownAsIneligible());
    if (sole != leader) {
      resign(leader);
      awaitActive(sole);
      cluster.pass(2 * electionNanos());
      cluster.checker().eligibility(leader.index()).setKnownAsIneligible();
      // A leader that yields would do so within this time.
      cluster.pass(2 * sole.settings().timing().yieldNanos());
      awaitActive(sole);
    }
    resign(sole);
    cluster.pass(2 * electionNanos());
    SimulatedNode last = anyThatMayLead().orElse(sole);
    keepBareQuorumOf(last);
    last.setEligible(true);
    awaitActive(last);
  }

  private void resign(SimulatedNode leader) {
    long term = leader.view().term();
    boolean wasActive = cluster.isActive(leader);
    leader.setEligible(false);
    if (!cluster.comesTrue(() -> !cluster.isActive(leader), electionNanos())) {
      throw new Violation(Invariant.INELIGIBLE_HANDS_OVER, cluster.inWords());
    }
    cluster.comesTrue(() -> leader.view().role() != Role.LEADER, patienceNanos);
    if (wasActive) {
      cluster.checker().eligibility(leader.index()).resigned(term);
    }
  }

  private void keepBareQuorumOf(SimulatedNode kept) {
    long voters = cluster.world().roster().voters(configurationOf(kept));
    long connected = voters & ~cluster.gone();
    for (SimulatedNode node : cluster.nodes()) {
      long rest = connected & ~(1L << node.index());
      if (node != kept && Roster.isQuorum(voters, rest, kept.settings().minimumQuorum())) {
        cluster.network().isolate(node.index());
        connected = rest;
      }
    }
  }

  private void awaitActive(SimulatedNode sole) {
    if (!cluster.comesTrue(() -> cluster.isActive(sole) || !mayLead(sole), patienceNanos)) {
      throw new Violation(
          Invariant.ELIGIBLE_LEADS, "%s does not lead: %s".formatted(sole.id(), cluster.inWords()));
    }
  }

  private Optional<SimulatedNode> anyThatMayLead() {
    List<SimulatedNode> able = cluster.nodes().stream().filter(this::mayLead).toList();
    return able.isEmpty() ? Optional.empty() : Optional.of(able.get(random.nextInt(able.size())));
  }

  /** By its own members, and by the newest that any node holds. */
  private boolean mayLead(SimulatedNode node) {
    Configuration own = configurationOf(node);
    return !node.isGone()
        && cluster.nodes().stream()
            .filter(other -> !other.isGone())
            .map(SoleEligible::configurationOf)
            .filter(held -> held.id().compareTo(own.id()) >= 0)
            .allMatch(
                held -> held.member(node.id()).filter(ConfigurationMember::mayLead).isPresent());
  }

  private static Configuration configurationOf(SimulatedNode node) {
    return node.view().cluster().configuration();
  }

  /** With slow disks the times may be stretched. */
  private long electionNanos() {
    return cluster.plan().cluster().settings().ceilingElectionNanos();
  }
}
