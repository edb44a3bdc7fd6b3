/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.simulation.checks.Stretches;

/** What all parts of one run share. */
public record RunContext(
    Plan plan,
    Timeline timeline,
    Dice dice,
    ByteTrace trace,
    Findings findings,
    Preemption preemption,
    Stretches stretches) {

  static RunContext of(long seed) {
    Dice dice = new Dice(seed);
    return of(Plan.draw(dice), dice);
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
        new Stretches());
  }

  /** True time, which no process sees. */
  public long now() {
    return timeline.now();
  }
}
