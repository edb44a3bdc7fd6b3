/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.exploration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.checks.Summary;
import io.github.election4j.simulation.exploration.ExplorationPlan.Bounds;
import io.github.election4j.simulation.exploration.ExplorationPlan.Faults;
import io.github.election4j.simulation.exploration.ExplorationPlan.NodeBounds;
import io.github.election4j.simulation.faults.Mutant;
import io.github.election4j.simulation.faults.MutantExploration;
import io.github.election4j.simulation.faults.MutantLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** An exploration that finds nothing may be blind: faults are put into the machine. */
@Tag("thorough")
@Tag("planted")
@DisplayName("Injected bugs in the state-space exploration")
@Timeout(value = 3, unit = TimeUnit.HOURS)
class ExplorationFaultsTest {

  private static final long MAX_STATES = 3_000_000;
  private static final NodeBounds TWO_TERMS = new NodeBounds(2, 6, 1);
  private static final Opening ELECTED = Opening.elected(Plans.A, Plans.B, Plans.C);

  @ParameterizedTest(name = "{0}")
  @MethodSource("numberedFaults")
  @DisplayName(
      "The state-space exploration of a small cluster finds each bug that is injected into the"
          + " state machine")
  void isFound(String fault, Invariant broken, int row, @TempDir Path directory) throws Exception {
    MutantLoader loader = new MutantLoader(directory, Mutant.called(fault));

    Optional<Violation> found =
        loader.newInstance(Explorer.class, MutantExploration.class).explore(row);

    assertEquals(Optional.of(broken), found.map(Violation::invariant), found::toString);
  }

  /**
   * Takes the number of a row, because the mutant's class loader needs plans of its own classes.
   */
  public static final class Explorer implements MutantExploration {

    @Override
    public Optional<Violation> explore(int row) {
      Object[] columns = rows().get(row);
      Exploration.Result result = new Exploration((ExplorationPlan) columns[2]).run(MAX_STATES);
      Summary.print(columns[0] + ": " + result.report());
      return result.violation();
    }
  }

  static Stream<Arguments> numberedFaults() {
    List<Object[]> rows = rows();
    return IntStream.range(0, rows.size())
        .mapToObj(row -> arguments(rows.get(row)[0], rows.get(row)[1], row));
  }

  /** Each row has a fault, the invariant that it breaks, and the plan that shows it. */
  private static List<Object[]> rows() {
    return Stream.of(
            ofElections(), ofLeases(), ofStretching(), ofMembers(), ofEligibility(), ofReplicas())
        .flatMap(rows -> rows.map(Arguments::get))
        .toList();
  }

  static Stream<Arguments> ofElections() {
    ExplorationPlan plan = Plans.twoNodesAndWitness(new Bounds(TWO_TERMS, 6, new Faults(1, 0, 1)));
    ExplorationPlan restarts =
        Plans.twoNodesAndWitness(new Bounds(new NodeBounds(1, 2, 1), 6, new Faults(0, 0, 1)))
            .withPromptDisks();
    return Stream.of(
        arguments("votes before the vote is durable", Invariant.DURABLE_BEFORE_SENT, plan),
        arguments(
            "starts with the term that it had first, not the last one",
            Invariant.TERM_NEVER_GOES_BACK,
            plan),
        arguments(
            "remembers its term after a restart, but not its vote",
            Invariant.ONE_VOTE_A_TERM,
            restarts),
        arguments("counts each voter twice", Invariant.LEADER_WAS_ELECTED, plan),
        arguments("counts a refused vote", Invariant.LEADER_WAS_ELECTED, plan),
        arguments(
            "accepts the heartbeat of a lower term",
            Invariant.GRANTED_IN_ITS_TERM,
            plan.from(ELECTED)),
        arguments(
            "adopts the term of a pre-vote request", Invariant.PRE_VOTE_CHANGES_NOTHING, plan),
        arguments(
            "does not write the configuration again as a new leader",
            Invariant.CONFIGURATION_IN_ITS_TERM,
            plan));
  }

  static Stream<Arguments> ofLeases() {
    ExplorationPlan plan = Plans.leases(new Bounds(TWO_TERMS, 6, Faults.NONE));
    ExplorationPlan withRestart =
        Plans.leases(new Bounds(new NodeBounds(2, 4, 1), 5, Faults.NONE))
            .from(Opening.elected(Plans.A, Plans.C).withRestartOf(Plans.C));
    ExplorationPlan withLateAnswers =
        Plans.leases(new Bounds(TWO_TERMS, 8, Faults.NONE))
            .from(ELECTED.withLateAnswersOf(Plans.B))
            .withPromptDisks();
    ExplorationPlan withChangedVoters =
        Plans.leasesAndMembers(new Bounds(new NodeBounds(2, 8, 5), 5, Faults.NONE))
            .from(ELECTED.withMembers(Plans.ADD_C));
    return Stream.of(
            arguments("does not wait for the promises made to others", plan),
            arguments("does not wait for the promises made to others", withChangedVoters),
            arguments("reports no remaining promise", plan),
            arguments("forgets its promises at a restart, and votes at once", withRestart),
            arguments("ignores the drift of clocks", plan),
            arguments("counts the lease from when the answer came", withLateAnswers))
        .map(row -> arguments(row.get()[0], Invariant.ONE_ACTIVE_LEADER, row.get()[1]));
  }

  static Stream<Arguments> ofStretching() {
    ExplorationPlan plan = Plans.leases(new Bounds(new NodeBounds(2, 8, 1), 5, Faults.NONE));
    return Stream.of(
        arguments(
            "grants a longer promise before that length is durable",
            Invariant.DURABLE_BEFORE_SENT,
            plan.stretching()));
  }

  static Stream<Arguments> ofMembers() {
    ExplorationPlan plan = Plans.members(new Bounds(new NodeBounds(2, 8, 6), 6, Faults.NONE));
    // Both leaders are of the first term, so later terms would only use up the states.
    ExplorationPlan withReplacedVoter =
        Plans.members(new Bounds(new NodeBounds(1, 8, 6), 6, Faults.NONE))
            .from(Opening.elected(Plans.A, Plans.B, Plans.D).withMembers(Plans.REPLACE_B_BY_D))
            .withPromptDisks();
    return Stream.of(
        arguments(
            "changes the members again before the last change is confirmed",
            Invariant.CONFIGURATIONS_OVERLAP,
            plan),
        arguments("removes two voters in a step", Invariant.CONFIGURATIONS_OVERLAP, plan),
        arguments(
            "votes without looking at the candidate's configuration",
            Invariant.NO_OLDER_CONFIGURATION,
            plan),
        arguments(
            "votes as Raft does, and installs a configuration without its term",
            Invariant.ONE_LEADER_A_TERM,
            withReplacedVoter));
  }

  static Stream<Arguments> ofEligibility() {
    ExplorationPlan plan = Plans.eligibility(new Bounds(TWO_TERMS, 6, Faults.NONE));
    return Stream.of(
        arguments(
            "campaigns although it is not eligible", Invariant.INELIGIBLE_DOES_NOT_CAMPAIGN, plan),
        arguments(
            "hands over to a member that is not eligible",
            Invariant.INELIGIBLE_IS_PASSED_BY,
            plan.withPromptDisks()));
  }

  static Stream<Arguments> ofReplicas() {
    ExplorationPlan proposals =
        Plans.competingProposals(new Bounds(new NodeBounds(2, 5, 2), 2, Faults.NONE));
    ExplorationPlan caretakers =
        Plans.caretakers(new Bounds(new NodeBounds(2, 6, 3), 2, Faults.NONE));
    return Stream.of(
        arguments(
            "is active before all keep a list that was gathered",
            Invariant.FOUNDERS_ARE_BOUND,
            proposals),
        arguments(
            "takes the configuration of the member that it was before its restart",
            Invariant.FOUNDERS_ARE_BOUND,
            Plans.restartingFounders(new Bounds(new NodeBounds(2, 5, 2), 2, new Faults(0, 0, 1)))),
        arguments(
            "becomes active as a caretaker when it is no longer wanted as one",
            Invariant.INELIGIBLE_HANDS_OVER,
            caretakers));
  }
}
