/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.exploration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.simulation.checks.LongSearch;
import io.github.election4j.simulation.checks.Summary;
import io.github.election4j.simulation.exploration.ExplorationPlan.Bounds;
import io.github.election4j.simulation.exploration.ExplorationPlan.Faults;
import io.github.election4j.simulation.exploration.ExplorationPlan.NodeBounds;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@code -Dexploration.states=N} sets how many distinct states each search meets at most. Those of
 * replicas meet a tenth.
 */
@DisplayName("The exploration of the reachable states of a small cluster")
@LongSearch
class ExplorationTest {

  private static final long STATES = Long.getLong("exploration.states", 2_000);

  /** Few states of replicas share the state of a node, so each costs more steps of the machine. */
  private static final long REPLICA_STATES = Math.max(1_000, STATES / 10);

  private static final NodeBounds THREE_TERMS = new NodeBounds(3, 6, 1);
  private static final NodeBounds TWO_TERMS = new NodeBounds(2, 6, 1);

  /** A longer promise is asked for in rounds of its own. */
  private static final NodeBounds STRETCHED = new NodeBounds(2, 12, 1);

  private static final Opening ELECTED = Opening.elected(Plans.A, Plans.B, Plans.C);

  @Test
  @DisplayName(
      "Three nodes elect at most one leader per term in every explored state, despite"
          + " crashes and lost, duplicated or late messages")
  void elections() {
    explore(Plans.threeNodes(new Bounds(THREE_TERMS, 6, new Faults(2, 2, 2))));
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "Two nodes and a witness (a voter that never leads) elect at most one leader per term in"
          + " every explored state, despite faults")
  void electionsWithWitness() {
    explore(Plans.twoNodesAndWitness(new Bounds(THREE_TERMS, 6, new Faults(2, 2, 2))));
  }

  @Test
  @DisplayName(
      "An exhaustive exploration of a three-node cluster's first term finds no invariant violation")
  void firstTerm() {
    Bounds bounds = new Bounds(new NodeBounds(1, 2, 1), 4, Faults.NONE);
    exhaust(Plans.threeNodes(bounds).withPromptDisks());
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "An exhaustive exploration of a two-node cluster's first term finds no invariant violation,"
          + " however disk writes are timed")
  void firstTermWithSlowDisks() {
    exhaust(Plans.twoNodes(new Bounds(new NodeBounds(1, 2, 1), 2, Faults.NONE)));
  }

  private static void exhaust(ExplorationPlan plan) {
    Exploration.Result result = explore(plan, Long.MAX_VALUE);
    assertTrue(result.report().size().exhausted(), () -> "not exhausted: " + result.report());
  }

  @Test
  @DisplayName("During a hand-over, each term has at most one leader in every explored state")
  void handOvers() {
    explore(Plans.handOvers(new Bounds(THREE_TERMS, 6, new Faults(1, 1, 1))));
  }

  @Test
  @DisplayName(
      "At most one leader is active in every explored state, even with clocks at the limits"
          + " of the allowed drift")
  void leases() {
    explore(Plans.leases(new Bounds(TWO_TERMS, 6, new Faults(1, 1, 1))));
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "At most one leader is active in every explored state, even when leaders release"
          + " their leases")
  void releases() {
    explore(Plans.releases(new Bounds(TWO_TERMS, 6, new Faults(1, 1, 1))));
  }

  @Test
  @DisplayName(
      "In every explored state, an ineligible node does not campaign and is not chosen as the"
          + " successor in a hand-over")
  void eligibility() {
    explore(Plans.eligibility(new Bounds(THREE_TERMS, 6, new Faults(1, 1, 1))));
    explore(Plans.leasesAndEligibility(new Bounds(TWO_TERMS, 6, new Faults(0, 1, 1))));
  }

  @Test
  @DisplayName(
      "In every explored state, adding and removing members never leaves two disjoint"
          + " quorums that can both elect a leader")
  void members() {
    explore(Plans.members(new Bounds(new NodeBounds(3, 8, 6), 6, new Faults(0, 1, 1))));
  }

  @Test
  @DisplayName(
      "At most one leader is active in every explored state, even when the voters change"
          + " during a lease")
  void leasesAndMembers() {
    explore(Plans.leasesAndMembers(new Bounds(new NodeBounds(2, 8, 5), 5, new Faults(0, 1, 1))));
  }

  @Test
  @DisplayName(
      "At most one leader is active in every explored state, even while the lease duration grows"
          + " and shrinks")
  void stretchedLeases() {
    ExplorationPlan plan = Plans.leases(new Bounds(STRETCHED, 6, new Faults(0, 1, 1))).stretching();
    explore(plan);
    explore(plan.from(ELECTED.withLongPromises()));
  }

  @Test
  @DisplayName(
      "At most one leader is active in every explored state, even when a node with fixed timeouts"
          + " refuses to grant long leases")
  void refusedPromises() {
    ExplorationPlan plan =
        Plans.leases(new Bounds(STRETCHED, 6, new Faults(0, 1, 1))).stretching(Plans.B);
    explore(plan.from(Opening.NONE));
    explore(plan.from(ELECTED.withLongPromises()));
  }

  @Test
  @DisplayName(
      "At most one leader is active in every explored state, even when the voters change while the"
          + " lease duration is increased")
  void stretchedLeasesAndMembers() {
    Bounds bounds = new Bounds(new NodeBounds(2, 14, 5), 5, new Faults(0, 1, 1));
    explore(Plans.leasesAndMembers(bounds).stretching(Plans.C).from(ELECTED.withLongPromises()));
  }

  @Test
  @DisplayName(
      "If two proposed initial clusters share a replica, at most one of the clusters has an"
          + " active leader in every explored state")
  void competingProposals() {
    ExplorationPlan plan =
        Plans.competingProposals(new Bounds(new NodeBounds(2, 5, 2), 2, Faults.NONE));
    explore(plan, REPLICA_STATES);
    explore(plan.from(Opening.elected(Plans.A, Plans.C).withFounders(0)), REPLICA_STATES);
  }

  @Test
  @DisplayName(
      "In every explored state, a replica that restarts during the bootstrap is not mistaken for"
          + " its previous incarnation")
  void restartingFounders() {
    Bounds bounds = new Bounds(new NodeBounds(2, 5, 2), 2, new Faults(0, 0, 1));
    explore(Plans.restartingFounders(bounds), REPLICA_STATES);
  }

  @Test
  @DisplayName(
      "In every explored state, an ineligible replica that is elected only to change the"
          + " membership never becomes an active leader")
  void caretakers() {
    ExplorationPlan plan = Plans.caretakers(new Bounds(new NodeBounds(2, 6, 3), 2, Faults.NONE));
    explore(plan, REPLICA_STATES);
    explore(plan.from(plan.behaviour().opening().withMembers(Plans.ADD_B)), REPLICA_STATES);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "No explored state violates an invariant when the leading replica becomes ineligible, even"
          + " if successors refuse the hand-over")
  void ineligibleReplicas() {
    Bounds bounds = new Bounds(new NodeBounds(2, 6, 2), 4, new Faults(0, 1, 0));
    explore(Plans.ineligibleReplicas(bounds), REPLICA_STATES);
  }

  private static void explore(ExplorationPlan plan) {
    explore(plan, STATES);
  }

  private static Exploration.Result explore(ExplorationPlan plan, long limit) {
    Exploration.Result result = new Exploration(plan).run(limit);
    Summary.print(result.report());
    assertEquals(List.of(), result.trace(), () -> String.join("\n", result.trace()));
    assertTrue(
        result.report().size().exhausted() || result.report().size().states() >= limit,
        () -> "ended early: " + result.report());
    return result;
  }
}
