/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.work.TaskLauncher;

/**
 * The thread of one run of a task in virtual time. It is interrupted at most once and ends at most
 * once, as a real one does. A subclass decides what the run does, and when it calls {@link #end}.
 */
public abstract class FakeTaskThread implements TaskLauncher.OwnThread {

  private final Runnable onEnd;
  private boolean interrupted;
  private boolean ended;

  protected FakeTaskThread(Runnable onEnd) {
    this.onEnd = onEnd;
  }

  /** May run within a step of the driver, so it must schedule {@link #end} for later. */
  protected abstract void onInterrupt();

  /** Runs the last action of the task and tells the driver, unless the run has ended already. */
  protected final void end(Runnable lastAction) {
    if (!ended) {
      ended = true;
      lastAction.run();
      onEnd.run();
    }
  }

  public final boolean isInterrupted() {
    return interrupted;
  }

  @Override
  public void start() {}

  @Override
  public final void interrupt() {
    if (!interrupted) {
      interrupted = true;
      onInterrupt();
    }
  }
}
