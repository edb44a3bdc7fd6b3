/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.testkit;

import io.github.election4j.testkit.Await;

/** Observes processes by their ids. */
public final class Processes {

  private Processes() {}

  /** Waits until a process has exited, even if its parent has not reaped it yet. */
  public static void awaitEnd(long pid) {
    Await.until("process %d has ended".formatted(pid), () -> !isRunning(pid));
  }

  public static boolean isRunning(long pid) {
    return ProcessHandle.of(pid)
        .filter(ProcessHandle::isAlive)
        .map(ProcessHandle::info)
        .filter(info -> info.command().isPresent())
        .isPresent();
  }
}
