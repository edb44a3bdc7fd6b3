/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Nanos;
import io.github.election4j.core.testkit.Violation;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Runs one seed after another, adds up what they were like, and explains the first that fails. */
final class Campaigns {

  private static final int LINES_SHOWN = 60;

  private long runs;
  private long events;
  private long calls;
  private long elections;
  private double simulatedSeconds;
  private RunResult.Worst worst = new RunResult.Worst(0, 0);
  private final long cpuAtStartNanos = cpuOfProcess();

  void runFrom(long firstSeed, BooleanSupplier more) {
    for (long seed = firstSeed; more.getAsBoolean(); seed++) {
      run(RunId.of(seed));
    }
  }

  long runs() {
    return runs;
  }

  /** Runs one id; throws an error that explains what was broken, and how to see it again. */
  void run(RunId id) {
    SimulatedRun run = new SimulatedRun(id);
    try {
      add(run.complete());
    } catch (Violation broken) {
      throw new AssertionError(explain(id, broken), broken);
    } catch (RuntimeException fault) {
      throw new AssertionError(
          "run %s ended with a fault of the simulation itself\n%s".formatted(id, replay(id)),
          fault);
    }
  }

  private void add(RunResult result) {
    runs++;
    events += result.events();
    calls += result.calls();
    elections += result.elections();
    simulatedSeconds += result.simulatedNanos() / (double) Nanos.SECOND;
    worst = worst.or(result.worst());
  }

  private String explain(RunId id, Violation found) {
    RunId small = new Shrinker(found.invariant()).shrink(id);
    SimulatedRun again = new SimulatedRun(small);
    String message =
        again
            .violation()
            .map(Throwable::getMessage)
            .orElse("not found again; the run is not repeatable");
    StringBuilder text = new StringBuilder();
    text.append("seed ").append(id).append(" breaks ").append(found.getMessage());
    text.append("\nshrunk to ").append(small).append(": ").append(message);
    text.append("\n").append(again.plan().cluster().size()).append(" nodes, faults ");
    text.append(again.plan().faults().meanIntervals().keySet())
        .append("\nthe last that happened:\n");
    again.lastLines(LINES_SHOWN).forEach(line -> text.append(line).append('\n'));
    return text.append(replay(small)).toString();
  }

  private static String replay(RunId id) {
    return "replay: mvn -pl election-simulation -am test -Dtest=SimulationTest"
        + " -Dsurefire.failIfNoSpecifiedTests=false -Dsimulation.seed="
        + id;
  }

  /** What the runs were like. The rates are those of one core, garbage collection included. */
  String summary() {
    double seconds = cpuNanos() / (double) Nanos.SECOND;
    return """
    simulation: %d seeds, %.0f simulated seconds, %d events, %d requests, %d elections; \
    %.1f s of CPU time, a second of it: %.0f simulated seconds, %.0f events, %.0f elections; \
    slowest leader after %.1f maximum election timeouts, at most %.1f requests a pair of nodes\
    """
        .formatted(
            runs,
            simulatedSeconds,
            events,
            calls,
            elections,
            seconds,
            simulatedSeconds / seconds,
            events / seconds,
            elections / seconds,
            worst.leaderInElections(),
            worst.messagesPerPair());
  }

  private long cpuNanos() {
    return cpuOfProcess() - cpuAtStartNanos;
  }

  private static long cpuOfProcess() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }

  /** Looks for a smaller run that breaks the same invariant: fewer faults, fewer nodes. */
  static final class Shrinker {

    private final Invariant invariant;

    Shrinker(Invariant invariant) {

      this.invariant = invariant;
    }

    RunId shrink(RunId found) {
      RunId smaller = withFewerNodes(withFewerFaults(found));
      return smaller.equals(found) ? found : withFewerFaults(smaller);
    }

    private RunId withFewerFaults(RunId id) {
      Set<FaultKind> kinds = PlanMaker.make(id).faults().meanIntervals().keySet();
      RunId best = id.only(kinds);
      for (FaultKind kind : kinds) {
        RunId candidate = best.without(kind);
        if (stillBreaks(candidate)) {
          best = candidate;
        }
      }
      return best;
    }

    private RunId withFewerNodes(RunId id) {
      int size = PlanMaker.make(id).cluster().size();
      for (int fewer = 1; fewer < size; fewer++) {
        RunId candidate = id.withNodes(fewer);
        if (stillBreaks(candidate)) {
          return candidate;
        }
      }
      return id;
    }

    private boolean stillBreaks(RunId id) {
      return new SimulatedRun(id)
          .violation()
          .filter(broken -> broken.invariant() == invariant)
          .isPresent();
    }
  }

  /** What a run that broke no invariant was like. */
  record RunResult(
      long simulatedNanos, long events, long calls, int elections, Worst worst, long digest) {

    record Worst(double leaderInElections, double messagesPerPair) {

      Worst or(Worst other) {
        return new Worst(
            Math.max(leaderInElections, other.leaderInElections),
            Math.max(messagesPerPair, other.messagesPerPair));
      }
    }
  }
}
