/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.testkit;

import io.github.election4j.testkit.Await;

/** Helpers that observe processes by process id. */
public final class Processes {

  private Processes() {}

  /**
   * Waits until a process has exited. A zombie that its parent has not reaped yet counts as exited.
   */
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
