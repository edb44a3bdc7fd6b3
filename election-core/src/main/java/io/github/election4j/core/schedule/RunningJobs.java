/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import java.util.Set;

/**
 * A former leader's answer to the question which scheduled jobs it is running.
 *
 * @param isComplete false if the names do not fit into one message. Any job may then be running
 */
public record RunningJobs(boolean isComplete, Set<String> names) {

  public static final RunningJobs NONE = new RunningJobs(true, Set.of());
  public static final RunningJobs ANY = new RunningJobs(false, Set.of());

  public RunningJobs {
    names = Set.copyOf(names);
  }

  boolean mayInclude(String name) {
    return !isComplete || names.contains(name);
  }
}
