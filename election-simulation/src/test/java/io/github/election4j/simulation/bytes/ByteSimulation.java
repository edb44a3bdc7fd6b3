/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.checks.Resumptions;
import io.github.election4j.simulation.replicas.ReplicaPlan;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;

/**
 * Runs one seed; a negative one runs replicas. Public, so that the loader of a planted fault can
 * make its own copy.
 */
public final class ByteSimulation implements LongFunction<SeedOutcome> {

  /** From here on, every fourth seed runs the adapter for bytes instead of the socket transport. */
  static final long FIRST_DATAGRAM_SEED = 1_000_000;

  private static final int REPORTED_LINES = Integer.getInteger("simulation.lines", 60);

  @Override
  public SeedOutcome apply(long seed) {
    if (seed < 0) {
      RandomGenerator random = new Dice(seed).split();
      return runReplicas(
          seed, seed % 3 == 0 ? ReplicaPlan.drawForPods(random) : ReplicaPlan.draw(random));
    }
    RunContext run = RunContext.of(seed);
    HostCluster cluster = new HostCluster(run);
    if (seed >= FIRST_DATAGRAM_SEED && seed % 4 == 0) {
      cluster.network().useDatagrams();
    }
    return outcomeOf(seed, run, run.plan().toString(), cluster::run, cluster::leaderships);
  }

  static SeedOutcome runReplicas(long seed, ReplicaPlan plan) {
    RunContext run = RunContext.of(Plan.of(plan), new Dice(~seed));
    ReplicaCluster cluster = new ReplicaCluster(run, plan);
    return outcomeOf(seed, run, plan.toString(), cluster::run, cluster::leaderships);
  }

  static SeedOutcome outcomeOf(
      long seed, RunContext run, String plan, Runnable cluster, IntSupplier leaderships) {
    Optional<Violation> violation = Optional.empty();
    try (LoggedBugs bugs = LoggedBugs.watch()) {
      cluster.run();
      bugs.requireNone();
    } catch (Violation found) {
      violation = Optional.of(found);
    } catch (RuntimeException bug) {
      violation =
          Optional.of(new Violation(Invariant.NODE_FAILS_FOR_A_REASON, "a task threw " + bug, bug));
    }
    String report = violation.isEmpty() ? "" : plan + "\n" + run.trace().lastLines(REPORTED_LINES);
    return new SeedOutcome(
        seed,
        run.trace().digest(),
        run.now(),
        run.timeline().happened(),
        leaderships.getAsInt(),
        run.resumptions().count(Resumptions.Kind.ANY),
        violation,
        report);
  }
}
