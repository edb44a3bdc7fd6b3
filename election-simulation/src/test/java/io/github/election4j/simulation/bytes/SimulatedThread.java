/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.core.testkit.Timeline;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/** Runs tasks one at a time and in order, each in an event of its own. A task takes no time. */
public final class SimulatedThread implements Executor {

  /** The delay before each task is random, so that the threads of a process interleave. */
  private static final long MAX_DELAY_NANOS = 30_000;

  private final Timeline timeline;
  private final Dice dice;
  private final Queue<Runnable> tasks = new ArrayDeque<>();

  private boolean scheduled;
  private boolean running;
  private boolean preempted;
  private boolean ended;
  private long stalledUntil;
  private long preemptedUntil;

  SimulatedThread(Timeline timeline, Dice dice) {
    this.timeline = timeline;
    this.dice = dice;
  }

  @Override
  public void execute(Runnable task) {
    if (!ended) {
      tasks.add(task);
      scheduleNext();
    }
  }

  /** Queues a task at a true time. */
  public void executeAt(long trueNanos, Runnable task) {
    if (trueNanos != NodeClock.NEVER) {
      timeline.at(trueNanos, () -> execute(task));
    }
  }

  private void scheduleNext() {
    if (!scheduled && !tasks.isEmpty()) {
      scheduled = true;
      timeline.at(
          Math.max(timeline.now(), stalledUntil) + dice.between(1, MAX_DELAY_NANOS), this::runNext);
    }
  }

  private void runNext() {
    if (timeline.now() >= stalledUntil && !ended) {
      running = true;
      tasks.remove().run();
      running = false;
      preempted = false;
    }
    scheduled = false;
    scheduleNext();
  }

  /** Whether the caller is a task of this thread. */
  public boolean isRunning() {
    return running;
  }

  /** Whether the caller is a task of this thread, and time has passed since that task began. */
  boolean wasPreempted() {
    return running && preempted;
  }

  /** Lets other threads run in the middle of the present task. */
  void suspendDuring(Runnable others) {
    running = false;
    preemptedUntil = NodeClock.NEVER;
    others.run();
    preemptedUntil = timeline.now();
    running = true;
    preempted = true;
  }

  /** Whether a pause, a stall or a preemption has stopped this thread since a true time. */
  boolean wasStoppedSince(long trueNanos) {
    return Math.max(stalledUntil, preemptedUntil) >= trueNanos;
  }

  void stallUntil(long trueNanos) {
    stalledUntil = Math.max(stalledUntil, trueNanos);
  }

  /** Drops all tasks, now and later. */
  public void end() {
    ended = true;
    tasks.clear();
  }
}
