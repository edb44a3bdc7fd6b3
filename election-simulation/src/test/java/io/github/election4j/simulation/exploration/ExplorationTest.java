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
@DisplayName("In every state of a small cluster that can be reached")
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
  @DisplayName("three nodes elect one leader a term, whatever is lost, repeated, late or crashes")
  void elections() {
    explore(Plans.threeNodes(new Bounds(THREE_TERMS, 6, new Faults(2, 2, 2))));
  }

  @Test
  @Tag("thorough")
  @DisplayName("two nodes and a witness do too")
  void electionsWithWitness() {
    explore(Plans.twoNodesAndWitness(new Bounds(THREE_TERMS, 6, new Faults(2, 2, 2))));
  }

  @Test
  @DisplayName("three nodes have no state of their first term left to see, and none is wrong")
  void firstTerm() {
    Bounds bounds = new Bounds(new NodeBounds(1, 2, 1), 4, Faults.NONE);
    exhaust(Plans.threeNodes(bounds).withPromptDisks());
  }

  @Test
  @Tag("thorough")
  @DisplayName("nor of the first term of two nodes, whenever their disks answer")
  void firstTermWithSlowDisks() {
    exhaust(Plans.twoNodes(new Bounds(new NodeBounds(1, 2, 1), 2, Faults.NONE)));
  }

  private static void exhaust(ExplorationPlan plan) {
    Exploration.Result result = explore(plan, Long.MAX_VALUE);
    assertTrue(result.report().size().exhausted(), () -> "not exhausted: " + result.report());
  }

  @Test
  @DisplayName("a leader that hands over leaves one leader a term")
  void handOvers() {
    explore(Plans.handOvers(new Bounds(THREE_TERMS, 6, new Faults(1, 1, 1))));
  }

  @Test
  @DisplayName("one node is active at any instant, with clocks at the bounds of their drift")
  void leases() {
    explore(Plans.leases(new Bounds(TWO_TERMS, 6, new Faults(1, 1, 1))));
  }

  @Test
  @Tag("thorough")
  @DisplayName("one node is active at any instant, though leaders release their leases")
  void releases() {
    explore(Plans.releases(new Bounds(TWO_TERMS, 6, new Faults(1, 1, 1))));
  }

  @Test
  @DisplayName("a node that is not eligible is no candidate, is passed by, and costs no safety")
  void eligibility() {
    explore(Plans.eligibility(new Bounds(THREE_TERMS, 6, new Faults(1, 1, 1))));
    explore(Plans.leasesAndEligibility(new Bounds(TWO_TERMS, 6, new Faults(0, 1, 1))));
  }

  @Test
  @DisplayName("a leader that takes members in and lets them go leaves no two that can elect apart")
  void members() {
    explore(Plans.members(new Bounds(new NodeBounds(3, 8, 6), 6, new Faults(0, 1, 1))));
  }

  @Test
  @DisplayName("one node is active at any instant, though its voters change under its lease")
  void leasesAndMembers() {
    explore(Plans.leasesAndMembers(new Bounds(new NodeBounds(2, 8, 5), 5, new Faults(0, 1, 1))));
  }

  @Test
  @DisplayName("one node is active at any instant, while promises stretch and shrink")
  void stretchedLeases() {
    ExplorationPlan plan = Plans.leases(new Bounds(STRETCHED, 6, new Faults(0, 1, 1))).stretching();
    explore(plan);
    explore(plan.from(ELECTED.withLongPromises()));
  }

  @Test
  @DisplayName("one node is active at any instant, though one with fixed times refuses promises")
  void refusedPromises() {
    ExplorationPlan plan =
        Plans.leases(new Bounds(STRETCHED, 6, new Faults(0, 1, 1))).stretching(Plans.B);
    explore(plan.from(Opening.NONE));
    explore(plan.from(ELECTED.withLongPromises()));
  }

  @Test
  @DisplayName("one node is active at any instant, though its voters change under a long lease")
  void stretchedLeasesAndMembers() {
    Bounds bounds = new Bounds(new NodeBounds(2, 14, 5), 5, new Faults(0, 1, 1));
    explore(Plans.leasesAndMembers(bounds).stretching(Plans.C).from(ELECTED.withLongPromises()));
  }

  @Test
  @DisplayName("of two proposals that share a replica, only one gets an active leader")
  void competingProposals() {
    ExplorationPlan plan =
        Plans.competingProposals(new Bounds(new NodeBounds(2, 5, 2), 2, Faults.NONE));
    explore(plan, REPLICA_STATES);
    explore(plan.from(Opening.elected(Plans.A, Plans.C).withFounders(0)), REPLICA_STATES);
  }

  @Test
  @DisplayName("a replica that starts again is not taken for the founder that it was")
  void restartingFounders() {
    Bounds bounds = new Bounds(new NodeBounds(2, 5, 2), 2, new Faults(0, 0, 1));
    explore(Plans.restartingFounders(bounds), REPLICA_STATES);
  }

  @Test
  @DisplayName("a caretaker is never active, and costs no safety by its changes and its hand-over")
  void caretakers() {
    ExplorationPlan plan = Plans.caretakers(new Bounds(new NodeBounds(2, 6, 3), 2, Faults.NONE));
    explore(plan, REPLICA_STATES);
    explore(plan.from(plan.behaviour().opening().withMembers(Plans.ADD_B)), REPLICA_STATES);
  }

  @Test
  @Tag("thorough")
  @DisplayName("nor does an active replica that becomes ineligible, whichever successors refuse")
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
