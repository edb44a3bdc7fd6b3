/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.replicas;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.simulation.checks.Run;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Plays one {@link PausePlot}. Consecutive seeds take the plots in turn, with other random times.
 */
public final class PauseStory implements Run {

  /** The scripts come first, so that the few seeds of the default build play each of them. */
  static final List<PausePlot> PLOTS =
      Stream.of(
              PauseScripts.all().stream(),
              Stream.of(
                      WakingEvent.CLOSE_FOLLOWER,
                      WakingEvent.CLOSE_FOLLOWERS,
                      WakingEvent.REMOVE_FOLLOWERS,
                      WakingEvent.CLOSE_LEADER,
                      WakingEvent.INELIGIBLE_LEADER)
                  .map(WakingEvent::amidPause),
              Stream.of(WakingEvent.values())
                  .map(WakingEvent::nearWaking)
                  .flatMap(plot -> Stream.of(plot, plot.withReplicas(5))))
          .flatMap(plots -> plots)
          .toList();

  final PausePlot plot;
  final ReplicaRun replicas;
  private final SplittableRandom random;

  public PauseStory(long seed) {
    plot = PLOTS.get(Math.floorMod(seed - 1, PLOTS.size()));
    random = new SplittableRandom(~seed);
    replicas = new ReplicaRun(plot.plan(), seed);
    // A wall clock drifts with its process, which would move the tick.
    replicas.clocks.forEach(clock -> clock.changeRate(0, NodeClock.TRUE_RATE));
    replicas.nightlyJob = Optional.of(plot.job());
  }

  @Override
  public Timeline timeline() {
    return replicas.timeline();
  }

  @Override
  public void run() {
    replicas.play(application -> {
      application.pods.scale(plot.replicas());
      timeline().runUntil(plot.job().tickNanos() + random.nextLong(100 * MILLISECOND, 2 * SECOND));
      plot.script().accept(new ClusterInRun(replicas, application, random));
    });
  }
}
