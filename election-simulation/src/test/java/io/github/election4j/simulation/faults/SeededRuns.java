/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.faults;

import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.internal.engine.ElectionPlan;
import io.github.election4j.simulation.bootstrap.BootstrapRun;
import io.github.election4j.simulation.bootstrap.EmptyStartRun;
import io.github.election4j.simulation.bootstrap.GatheringRun;
import io.github.election4j.simulation.bootstrap.SurvivorsRun;
import io.github.election4j.simulation.bytes.ByteSimulation;
import io.github.election4j.simulation.bytes.GrowthRun;
import io.github.election4j.simulation.bytes.SeedOutcome;
import io.github.election4j.simulation.checks.Run;
import io.github.election4j.simulation.hostile.Attack;
import io.github.election4j.simulation.jobs.JobStory;
import io.github.election4j.simulation.jobs.RecordsRun;
import io.github.election4j.simulation.messages.CommandsRun;
import io.github.election4j.simulation.messages.RunId;
import io.github.election4j.simulation.messages.SimulatedRun;
import io.github.election4j.simulation.replicas.PauseStory;
import io.github.election4j.simulation.replicas.ReplicaPlan;
import io.github.election4j.simulation.replicas.ReplicaRun;
import io.github.election4j.simulation.resumption.MachinesRun;
import java.util.Optional;

/** The runs that look for a planted fault. Public, because a mutant's class loader makes them. */
public final class SeededRuns implements MutantSearch {

  @Override
  public Result run(Mutant.Ground ground, long seed) {
    if (ground == Mutant.Ground.BYTES || ground == Mutant.Ground.GROWTH) {
      SeedOutcome outcome =
          ground == Mutant.Ground.GROWTH ? GrowthRun.of(seed) : new ByteSimulation().apply(seed);
      return new Result(outcome.events(), outcome.violation());
    }
    Run run =
        switch (ground) {
          case FOUNDERS ->
              new BootstrapRun(BootstrapRun.BootstrapPlan.random(seed), TestSettings.MAJORITY);
          case ALL_FOUNDERS ->
              new BootstrapRun(BootstrapRun.BootstrapPlan.random(seed), ElectionPlan.ALL_FOUNDERS);
          case GATHERING -> new GatheringRun(GatheringRun.GatheringPlan.random(seed));
          case EMPTY_START -> new EmptyStartRun(seed);
          case SURVIVORS -> new SurvivorsRun(seed);
          case REPLICAS -> new ReplicaRun(seed);
          case POD_REPLICAS -> ReplicaRun.ofPods(seed);
          case MOVING_REPLICAS -> new ReplicaRun(ReplicaPlan.moving(), seed);
          case JOBS -> new JobStory(seed);
          case JOB_PAUSES -> JobStory.ofPauses(seed);
          case PAUSED_REPLICAS -> new PauseStory(seed);
          case MACHINES -> new MachinesRun(seed);
          case RECORDS -> new RecordsRun(seed);
          case ATTACK -> Attack.of(seed);
          case COMMANDS -> new CommandsRun(seed);
          case SERVICES -> SimulatedRun.withServices(seed);
          case CLUSTER -> new SimulatedRun(RunId.of(seed));
          case BYTES, GROWTH, SCENARIO, THREADS, EXPLORATION ->
              throw new IllegalArgumentException(ground + " has no run of messages");
        };
    Optional<Violation> broken = run.violation();
    return new Result(run.timeline().happened(), broken);
  }
}
