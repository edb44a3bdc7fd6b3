/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.core.testkit.Timeline;
import java.util.Optional;

/**
 * Stops one simulated thread in the middle of a task, when it reads the core's clock. The rest of
 * the run goes on inside that call, so only one thread can be stopped in this way at a time.
 *
 * <p>An election's lock stays held meanwhile. Its executor never runs tasks reentrantly, so other
 * simulated threads queue their inputs, as real threads do when their {@code tryLock} fails.
 */
final class Preemption {

  private final Timeline timeline;
  private final Findings findings;

  private Optional<Target> target = Optional.empty();
  private int readsLeft;
  private boolean underWay;

  /** {@code onStop} runs when the thread has stopped, before anything else does. */
  record Target(SimulatedThread thread, long nanos, Runnable onStop) {}

  Preemption(Timeline timeline, Findings findings) {
    this.timeline = timeline;
    this.findings = findings;
  }

  /** Stops a thread after so many further reads of the clock. Replaces an earlier target. */
  void arm(Target next, int reads) {
    target = Optional.of(next);
    readsLeft = reads;
  }

  void disarm() {
    target = Optional.empty();
  }

  /** Like {@link #arm}, for the reads of one action only. Does not replace an earlier target. */
  void during(Target next, int reads, Runnable action) {
    if (target.isPresent()) {
      action.run();
      return;
    }
    arm(next, reads);
    action.run();
    target = target.filter(armed -> !armed.equals(next));
  }

  /** Runs code of the checker, which must see one instant although it reads a member's clock. */
  void without(Runnable check) {
    Optional<Target> armed = target;
    target = Optional.empty();
    check.run();
    target = armed;
  }

  void onClockRead() {
    if (target.isEmpty() || underWay || !target.get().thread().isRunning() || readsLeft-- > 0) {
      return;
    }
    Target stopped = target.get();
    target = Optional.empty();
    underWay = true;
    stopped.onStop().run();
    stopped
        .thread()
        .suspendDuring(
            () -> findings.guard(() -> timeline.runUntil(timeline.now() + stopped.nanos())));
    underWay = false;
  }
}
