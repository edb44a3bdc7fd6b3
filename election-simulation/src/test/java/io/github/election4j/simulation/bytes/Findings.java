/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.core.testkit.Violation;
import java.util.Optional;

/**
 * Ends a run at its first violation. Checks run inside calls from the real code, which catches
 * {@code Throwable}. So the violation is thrown by an event of its own.
 */
public final class Findings {

  private final Timeline timeline;
  private Optional<Violation> first = Optional.empty();

  Findings(Timeline timeline) {
    this.timeline = timeline;
  }

  public void report(Invariant invariant, String found) {
    report(new Violation(invariant, found));
  }

  private void report(Violation violation) {
    Violation earliest = first.orElse(violation);
    first = Optional.of(earliest);
    timeline.after(
        0,
        () -> {
          throw earliest;
        });
  }

  /** Runs code that may throw a violation. */
  void guard(Runnable check) {
    try {
      check.run();
    } catch (Violation violation) {
      report(violation);
    } catch (RuntimeException bug) {
      report(new Violation(Invariant.NODE_FAILS_FOR_A_REASON, "a task threw " + bug, bug));
    }
  }
}
