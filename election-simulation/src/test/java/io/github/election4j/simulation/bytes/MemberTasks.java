/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.Leadership;
import io.github.election4j.core.driver.FakeTaskThread;
import io.github.election4j.core.work.TaskLauncher;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The task or the job of one member. A run lasts until its interrupt, and may then be slow to end.
 * Half of the runs also read their leadership whenever its lease is due to end.
 */
final class MemberTasks implements TaskLauncher {

  private final RunContext run;
  private final SimulatedProcess process;
  private final SimulatedThread thread;
  private final Predicate<Runnable> tryDefer;
  private final Consumer<Leadership> onStart;
  private final Consumer<Leadership> onInvalid;
  private final List<Leadership> running = new ArrayList<>();

  /**
   * {@code tryDefer} is that of the member's {@code LeaseReader}. {@code onInvalid} learns of each
   * leadership that a run has found invalid.
   */
  MemberTasks(
      RunContext run,
      SimulatedProcess process,
      Predicate<Runnable> tryDefer,
      Consumer<Leadership> onStart,
      Consumer<Leadership> onInvalid) {
    this.run = run;
    this.process = process;
    this.thread = process.newThread();
    this.tryDefer = tryDefer;
    this.onStart = onStart;
    this.onInvalid = onInvalid;
  }

  /** The leaderships of the runs that have not ended. */
  List<Leadership> running() {
    return running;
  }

  /** Whether a reader would wait now, which no simulated thread can. */
  boolean isUndecided() {
    return tryDefer.test(() -> {});
  }

  @Override
  public OwnThread prepare(Runnable body, Leadership leadership, Runnable onEnd) {
    return new TaskRun(leadership, onEnd);
  }

  /** Mostly short, sometimes longer than a lease, and sometimes longer than the grace. */
  private long nextCleanUpNanos() {
    return run.dice().millis(0, run.dice().oneOf(List.of(3, 3, 300, 1_500)));
  }

  private final class TaskRun extends FakeTaskThread {
    private final Leadership leadership;

    TaskRun(Leadership leadership, Runnable onEnd) {
      super(onEnd);
      this.leadership = leadership;
    }

    @Override
    public void start() {
      onStart.accept(leadership);
      running.add(leadership);
      if (run.dice().oneIn(2)) {
        thread.execute(this::poll);
      }
    }

    private void poll() {
      if (tryDefer.test(() -> thread.execute(this::poll))) {
        return;
      }
      // A sole voter's lease has no end, and may get one at any time.
      long nanos = Math.min(leadership.remaining().toNanos(), SECOND);
      if (nanos == 0) {
        onInvalid.accept(leadership);
      } else {
        thread.executeAt(process.trueTimeOf(process.nanoTime() + nanos), this::poll);
      }
    }

    @Override
    protected void onInterrupt() {
      thread.executeAt(run.now() + nextCleanUpNanos(), () -> end(() -> running.remove(leadership)));
    }
  }
}
