/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.core.testkit.NodeClock;
import java.util.ArrayList;
import java.util.List;

/** The threads and the clock of one operating-system process. */
public final class SimulatedProcess {

  private final RunContext run;
  private final NodeClock clock;
  private final List<SimulatedThread> threads = new ArrayList<>();
  private long pausedUntil;
  private boolean alive = true;

  SimulatedProcess(RunContext run, NodeClock clock) {
    this.run = run;
    this.clock = clock;
  }

  public SimulatedThread newThread() {
    SimulatedThread thread = new SimulatedThread(run.timeline(), run.dice());
    thread.stallUntil(pausedUntil);
    if (!alive) {
      thread.end();
    }
    threads.add(thread);
    return thread;
  }

  public long nanoTime() {
    return clock.read(run.now());
  }

  /** The true time at which {@link #nanoTime} reaches a value. */
  public long trueTimeOf(long localNanos) {
    return clock.whenItReads(localNanos);
  }

  /** Whether the calling task has read a time that is outdated by a {@link Preemption}. */
  boolean isCallerPreempted() {
    return threads.stream().anyMatch(SimulatedThread::wasPreempted);
  }

  public void pauseFor(long nanos) {
    pausedUntil = Math.max(pausedUntil, run.now() + nanos);
    threads.forEach(thread -> thread.stallUntil(pausedUntil));
  }

  /** A task that is preempted at this moment still runs to its end, but reaches nothing outside. */
  void kill() {
    alive = false;
    threads.forEach(SimulatedThread::end);
  }

  public boolean isAlive() {
    return alive;
  }
}
