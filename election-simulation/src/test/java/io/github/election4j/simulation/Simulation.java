/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation;

import io.github.election4j.core.simulation.Invariant;
import io.github.election4j.core.simulation.Violation;
import java.util.Optional;
import java.util.function.LongFunction;

/** Runs one seed. Public, so that the loader of a planted fault can make its own copy. */
public final class Simulation implements LongFunction<Outcome> {

  private static final int REPORTED_LINES = Integer.getInteger("simulation.lines", 60);

  @Override
  public Outcome apply(long seed) {
    RunContext run = RunContext.of(seed);
    Cluster cluster = new Cluster(run);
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
    String report =
        violation.isEmpty() ? "" : run.plan() + "\n" + run.trace().lastLines(REPORTED_LINES);
    return new Outcome(
        seed,
        run.trace().digest(),
        run.now(),
        run.timeline().happened(),
        cluster.leaderships(),
        violation,
        report);
  }
}
