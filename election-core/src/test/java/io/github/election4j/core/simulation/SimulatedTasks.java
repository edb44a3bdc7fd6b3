/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.simulation;

import io.github.election4j.Leadership;
import io.github.election4j.LeadershipTask;
import io.github.election4j.core.driver.TaskLauncher;
import java.util.ArrayList;
import java.util.List;

/** Runs of the application's task that do nothing, and end some time after their interrupt. */
final class SimulatedTasks implements TaskLauncher {

  private final NodeProcess process;
  private final List<SimulatedTask> running = new ArrayList<>();

  SimulatedTasks(NodeProcess process) {
    this.process = process;
  }

  @Override
  public TaskLauncher.Run prepare(LeadershipTask task, Leadership leadership, Runnable onEnd) {
    return new SimulatedTask(leadership.term(), onEnd);
  }

  /** Whether a run of this term or of an earlier one has not ended. */
  boolean isAnyRunningUpTo(long term) {
    return running.stream().anyMatch(run -> run.term <= term);
  }

  void endInterrupted() {
    running.stream().filter(run -> run.interrupted).forEach(run -> run.endAfter(0));
  }

  private final class SimulatedTask implements TaskLauncher.Run {

    private final long term;
    private final Runnable onEnd;
    private boolean interrupted;

    SimulatedTask(long term, Runnable onEnd) {
      this.term = term;
      this.onEnd = onEnd;
    }

    @Override
    public void start() {
      running.add(this);
    }

    @Override
    public void interrupt() {
      if (!interrupted) {
        interrupted = true;
        process.output(() -> endAfter(process.node().taskNanos()));
      }
    }

    @Override
    public void interruptAsync() {
      interrupt();
    }

    @Override
    public void awaitInterrupt() {}

    @Override
    public boolean isCurrentThread() {
      return false;
    }

    private void endAfter(long nanos) {
      process.platform().runAfter(nanos, this::end);
    }

    private void end() {
      if (running.remove(this)) {
        onEnd.run();
      }
    }
  }
}
