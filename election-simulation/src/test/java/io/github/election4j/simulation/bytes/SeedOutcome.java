/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.core.testkit.Violation;
import java.util.Optional;

/**
 * The result of one seed. Public, and without types of the core or the transport, because it passes
 * between the class loaders of planted faults.
 *
 * @param digest differs, most probably, between runs that differ
 * @param report the plan and the last events, if there is a violation
 */
public record SeedOutcome(
    long seed,
    long digest,
    long nanos,
    long events,
    int leaderships,
    long resumptions,
    Optional<Violation> violation,
    String report) {

  String digestLine() {
    return "seed " + seed + " has the digest " + Long.toHexString(digest);
  }

  /** What a reader needs to understand and replay a violation. */
  public String describe() {
    return "seed %d: %s%n%s%nreplay it with -Dsimulation.seed=%d"
        .formatted(seed, violation.map(Violation::getMessage).orElse("no violation"), report, seed);
  }
}
