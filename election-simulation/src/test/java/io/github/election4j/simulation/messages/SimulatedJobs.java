/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.core.work.CallTrigger;
import io.github.election4j.core.work.TaskLauncher;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/**
 * The calls of {@code runJobIfLeader} that one thread makes, one after another, during one
 * leadership. The thread is that of a task, or that of a scheduler. Checks {@link
 * Invariant#JOB_MAY_FINISH}.
 */
final class SimulatedJobs implements TaskLauncher.Borrowed {

  private final NodeProcess process;
  private final SplittableRandom random;
  private final long term;

  private Optional<CallTrigger.Call> running = Optional.empty();
  private OptionalLong handOverSinceNanos = OptionalLong.empty();
  private boolean interrupted;
  private boolean current;

  SimulatedJobs(NodeProcess process, SplittableRandom random, long term) {
    this.process = process;
    this.random = random;
    this.term = term;
  }

  void scheduleNext() {
    process.platform().runAfter(random.nextLong(2 * heartbeatNanos()), this::begin);
  }

  private long heartbeatNanos() {
    return process.node().settings().timing().heartbeatNanos();
  }

  private void begin() {
    if (process.view().term() != term) {
      return;
    }
    current = true;
    running = process.beginJob(this);
    current = false;
    if (running.isPresent()) {
      require(process.view().isActive(process.now()), "starts a job without being active");
      // Some jobs are longer than the grace.
      long longest = 8 * heartbeatNanos() + (random.nextBoolean() ? 2 * process.graceNanos() : 0);
      process.platform().runAfter(random.nextLong(longest), () -> end(Optional.empty()));
    }
  }

  /** Ends the running job, if any, as its interrupt does. */
  void endInterrupted() {
    end(Optional.of(new InterruptedException()));
  }

  private void end(Optional<Throwable> thrown) {
    if (running.isEmpty()) {
      return;
    }
    CallTrigger.Call call = running.get();
    boolean finished = !interrupted && isExclusive(process.now());
    running = Optional.empty();
    call.end(thrown);
    require(call.wasCutShort() != finished, "tells the caller of a job the wrong outcome");
    if (finished && random.nextBoolean()) {
      // Before the driver has learned of the end.
      begin();
    } else if (finished) {
      scheduleNext();
    }
  }

  boolean isRunningUpTo(long latestTerm) {
    return running.isPresent() && term <= latestTerm;
  }

  /** Whether this thread runs no job and its term has passed, so that it cannot start one. */
  boolean isOver() {
    return running.isEmpty() && process.view().term() > term;
  }

  /** The process may have been paused since {@code stepNanos}, when the step began. */
  void onStepEnded(long stepNanos) {
    if (running.isPresent() && !interrupted) {
      require(isExclusive(stepNanos), "lets a job go on after its lease");
      if (isHandingOver(stepNanos) && handOverSinceNanos.isEmpty()) {
        handOverSinceNanos = OptionalLong.of(stepNanos);
      }
    }
  }

  /** The thread is interrupted. A task that is not in a job has no grace before that. */
  void onInterrupt() {
    interrupted = true;
    if (running.isPresent() && isHandingOver(process.now())) {
      long waitedNanos = process.now() - handOverSinceNanos.orElse(process.now());
      require(
          waitedNanos >= process.graceNanos() / 10 * 9 - 1, "interrupts a job early in its grace");
    }
  }

  private boolean isExclusive(long nowNanos) {
    return (process.view().term() == term && process.view().isActive(nowNanos))
        || isHandingOver(nowNanos);
  }

  private boolean isHandingOver(long nowNanos) {
    return process.view().term() == term && process.view().lease().isGivenUp(nowNanos);
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new Violation(
          Invariant.JOB_MAY_FINISH,
          "%s %s in term %d".formatted(process.node().id(), otherwise, term));
    }
  }

  // ---- as the thread of a scheduler

  @Override
  public void interrupt() {
    process.output(this::onInterrupt);
    process.platform().runAfter(random.nextLong(heartbeatNanos()), this::endInterrupted);
  }

  boolean isCurrentThread() {
    return current;
  }

  @Override
  public boolean giveBack() {
    return interrupted;
  }
}
