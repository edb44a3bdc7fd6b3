/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.discovery;

/** Whether a process belongs to this replica's application. */
public enum Ownership {
  /** The list proves that it does. Only such a process may lead this replica into a cluster. */
  OURS,

  /** No recent answer includes the process, although it is old enough to be listed. */
  FOREIGN,

  /** Neither is proved, as for a process that is younger than the staleness. */
  UNKNOWN
}
