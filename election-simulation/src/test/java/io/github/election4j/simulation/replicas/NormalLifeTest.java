/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.replicas;

import static io.github.election4j.core.testkit.Nanos.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.machine.SlowRestart;
import io.github.election4j.simulation.replicas.ReplicaPlan.Fault;
import io.github.election4j.simulation.replicas.ReplicaPlan.Source;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Warnings during the normal operation of three replicas")
class NormalLifeTest {

  private static final long START_NANOS = 30 * SECOND;

  private static ReplicaRun run(Source source, long stalenessNanos) {
    ReplicaPlan usual = ReplicaPlan.of(source, stalenessNanos, Set.of(), Fault.ROLL);
    return new ReplicaRun(
        new ReplicaPlan(
            3,
            1,
            source,
            stalenessNanos,
            Set.of(),
            usual.faults(),
            usual.maxFaultGapNanos(),
            usual.settings(),
            usual.stretchUpTo()),
        1);
  }

  /** Starts or closes replicas until each count runs, for the time of a slow start. */
  private static void scale(ReplicaRun run, Application application, int... counts) {
    for (int count : counts) {
      application.pods.scale(count);
      pass(run, START_NANOS);
    }
  }

  private static void pass(ReplicaRun run, long nanos) {
    run.timeline().runUntil(run.timeline().now() + nanos);
  }

  @ParameterizedTest
  @CsvSource({"FIXED, 0", "NAME, 2", "PODS, 0", "NAME, 70"})
  @Tag("thorough")
  @DisplayName(
      "Three replicas do not log any warning when they start, restart and stop one after another")
  void normalLife(Source source, int stalenessSeconds) {
    ReplicaRun run = run(source, stalenessSeconds * SECOND);
    run.play(application -> {
      scale(run, application, 1, 2, 3);
      pass(run, SlowRestart.NANOS);
      assertTrue(application.areMembersRight(), run::report);
      scale(run, application, 2, 3, 2, 3, 2, 3);
      assertTrue(application.areMembersRight(), run::report);
      scale(run, application, 2, 1, 0);
    });
    assertEquals(List.of(), warnings(run));
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "If the third of three replicas never starts, each of the other two replicas warns once")
  void neverStarts() {
    ReplicaRun run = run(Source.FIXED, 0);
    run.play(application -> {
      application.pods.scale(2);
      pass(run, 3 * SlowRestart.NANOS);
    });
    assertEquals(2, count(run, "Waiting for 1 of 3 replicas to start"), run::report);
    assertEquals(2, warnings(run).size(), run::report);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "If one of three replicas stops permanently, one warning reports the missing replica and"
          + " another the reduced fault tolerance")
  void neverReturns() {
    ReplicaRun run = run(Source.FIXED, 0);
    run.play(application -> {
      scale(run, application, 3, 2);
      assertEquals(List.of(), warnings(run));
      pass(run, 3 * SlowRestart.NANOS);
    });
    assertEquals(1, count(run, "Only 2 replicas are reachable."), run::report);
    assertEquals(1, count(run, "Waiting for 1 of 3 replicas to start"), run::report);
  }

  /** Without those of wall clocks, which the simulation lets drift by seconds in these minutes. */
  private static List<String> warnings(ReplicaRun run) {
    return run.warnings.stream().filter(warning -> !warning.contains("wall clock")).toList();
  }

  private static long count(ReplicaRun run, String text) {
    return warnings(run).stream().filter(warning -> warning.contains(text)).count();
  }
}
