/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.replicas;

import static io.github.election4j.core.testkit.Nanos.SECOND;

import java.util.List;
import java.util.function.Consumer;

/** What happens to a {@link ClusterInRun} in one {@link PauseStory}, and on which cluster. */
record PausePlot(
    String name, int replicas, ReplicaPlan plan, NightlyJob job, Consumer<ClusterInRun> script) {

  /** Its run outlasts every story. */
  static final NightlyJob LONG_JOB = new NightlyJob(10 * SECOND, 3_600 * SECOND);

  /** A plot for three replicas with the default settings and {@link #LONG_JOB}. */
  static PausePlot of(String name, Consumer<ClusterInRun> script) {
    ReplicaPlan plan =
        ReplicaPlan.withDefaults(ReplicaPlan.Source.PODS, List.of(ReplicaPlan.Fault.ROLL));
    return new PausePlot(name, 3, plan, LONG_JOB, script);
  }

  PausePlot withReplicas(int count) {
    return new PausePlot(name, count, plan, job, script);
  }

  PausePlot with(ReplicaPlan other) {
    return new PausePlot(name, replicas, other, job, script);
  }

  PausePlot with(NightlyJob other) {
    return new PausePlot(name, replicas, plan, other, script);
  }

  @Override
  public String toString() {
    return "%s, with %d replicas".formatted(name, replicas);
  }
}
