/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.platform;

import java.util.concurrent.Executor;

/**
 * Runs tasks that wait for a disk, one at a time and in order, on a thread that nobody interrupts.
 * The JDK closes a file channel for good when the thread that uses it is interrupted.
 */
public interface DiskExecutor extends Executor {

  /** Runs the tasks that were submitted, and rejects later ones. Does not wait. */
  void shutdown();
}
