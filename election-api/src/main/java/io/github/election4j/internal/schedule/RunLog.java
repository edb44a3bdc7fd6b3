/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

/** Gets what an operator must know about a job. {@code text} follows the job's quoted name. */
public interface RunLog {

  void inform(String name, String text);

  void warn(String name, String text);

  /** A run has not finished, or may not have. Also warns. */
  void onUnfinished(String name, String text);
}
