/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.Leadership;
import io.github.election4j.core.driver.FakeTaskThread;
import io.github.election4j.core.work.TaskLauncher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Runs of the application's task that end some time after their interrupt. One in four calls jobs
 * in a loop, and beside another one in four a scheduler calls them.
 */
final class SimulatedTasks implements TaskLauncher {

  private final NodeProcess process;
  private final SplittableRandom random;
  private final List<SimulatedTask> running = new ArrayList<>();
  private final List<SimulatedJobs> callers = new ArrayList<>();

  SimulatedTasks(NodeProcess process, SplittableRandom random) {
    this.process = process;
    this.random = random;
  }

  @Override
  public TaskLauncher.OwnThread prepare(Runnable body, Leadership run, Runnable onEnd) {
    return new SimulatedTask(run, onEnd);
  }

  @Override
  public List<Leadership> currentRuns() {
    return running.stream().filter(SimulatedTask::isCurrentThread).map(task -> task.run).toList();
  }

  /** Whether a run of this term or of an earlier one has not ended. */
  boolean isAnyRunningUpTo(long term) {
    return running.stream().anyMatch(run -> run.term <= term)
        || callers.stream().anyMatch(jobs -> jobs.isRunningUpTo(term));
  }

  void onStepEnded(long stepNanos) {
    callers.removeIf(SimulatedJobs::isOver);
    callers.forEach(jobs -> jobs.onStepEnded(stepNanos));
  }

  private SimulatedJobs startJobs(long term) {
    SimulatedJobs jobs = new SimulatedJobs(process, random, term);
    callers.add(jobs);
    jobs.scheduleNext();
    return jobs;
  }

  void endInterrupted() {
    running.stream().filter(SimulatedTask::isInterrupted).forEach(run -> run.endAfter(0));
  }

  private final class SimulatedTask extends FakeTaskThread {

    private final Leadership run;
    private final long term;
    private Optional<SimulatedJobs> loop = Optional.empty();

    SimulatedTask(Leadership run, Runnable onEnd) {
      super(onEnd);
      this.run = run;
      term = run.term();
    }

    @Override
    public void start() {
      running.add(this);
      switch (process.node().cluster().runsJobs() ? random.nextInt(4) : -1) {
        case 0 -> loop = Optional.of(startJobs(term));
        case 1 -> startJobs(term);
        default -> {}
      }
    }

    @Override
    protected void onInterrupt() {
      process.output(() -> loop.ifPresent(SimulatedJobs::onInterrupt));
      process.output(() -> endAfter(process.node().taskNanos()));
    }

    boolean isCurrentThread() {
      return loop.filter(SimulatedJobs::isCurrentThread).isPresent();
    }

    private void endAfter(long nanos) {
      process.platform().runAfter(nanos, () -> end(this::finish));
    }

    private void finish() {
      loop.ifPresent(SimulatedJobs::endInterrupted);
      running.remove(this);
    }
  }
}
