/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.simulation.checks.Resumptions;
import io.github.election4j.simulation.checks.Stretches;

/** What all parts of one run share. */
public record RunContext(
    Plan plan,
    Timeline timeline,
    Dice dice,
    ByteTrace trace,
    Findings findings,
    Preemption preemption,
    Stretches stretches,
    Resumptions resumptions) {

  static RunContext of(long seed) {
    Dice dice = new Dice(seed);
    Plan plan = Plan.draw(dice);
    boolean hasLongRuns =
        seed % 8 == 5 || (seed >= ByteSimulation.FIRST_DATAGRAM_SEED && seed % 16 == 12);
    return of(hasLongRuns ? plan.withLongRuns(seed % 16 == 13) : plan, dice);
  }

  public static RunContext of(Plan plan, Dice dice) {
    Timeline timeline = new Timeline();
    Findings findings = new Findings(timeline);
    return new RunContext(
        plan,
        timeline,
        dice,
        new ByteTrace(timeline),
        findings,
        new Preemption(timeline, findings),
        new Stretches(),
        new Resumptions());
  }

  /** True time, which no process sees. */
  public long now() {
    return timeline.now();
  }
}
