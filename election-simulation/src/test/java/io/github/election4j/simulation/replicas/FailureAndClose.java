/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.replicas;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.simulation.replicas.Pods.Pod;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A story in which the machine of one replica fails, and another replica closes, during or after a
 * run of a nightly job. The failed replica stays listed and is never replaced, as when Kubernetes
 * loses a node. All settings have their defaults.
 */
final class FailureAndClose {

  static final long RUN_NANOS = 4 * SECOND;

  private static final NightlyJob JOB = new NightlyJob(15 * SECOND, RUN_NANOS);

  /** By this time, the run has certainly started. */
  private static final long START_NANOS = JOB.tickNanos() + 50 * MILLISECOND;

  /** The time in which a new pod starts, is listed, is admitted and gets its vote. */
  static final long REPLACEMENT_NANOS = 5 * SECOND;

  /** Kubernetes' default time between SIGTERM and SIGKILL. */
  private static final long KILL_NANOS = 30 * SECOND;

  /** A closing replica's vote can hide a lost majority, so the story outlasts every close. */
  private static final long OBSERVED_NANOS = KILL_NANOS + 2 * SECOND;

  private static final long FOREVER_NANOS = 3_600 * SECOND;

  /** The roles that the two replicas have at the start of the run. */
  enum Roles {
    LEADER_FAILS(0, 1),
    LEADER_CLOSES(1, 0),
    FOLLOWERS(1, 2);

    /** Indexes into a list of the pods that begins with the leader. */
    private final int failing;

    private final int closing;

    Roles(int failing, int closing) {
      this.failing = failing;
      this.closing = closing;
    }
  }

  /** Whether and when a new replica takes the place of the closing replica. */
  enum Replacement {
    /** The application scales down. */
    NONE,
    /** The new replica starts when the closing replica gets SIGTERM, as when a pod is deleted. */
    AT_CLOSE,
    /** The new replica has joined before the run, as in a rollout of the manual's Deployments. */
    BEFORE_CLOSE
  }

  /** One variant of the story. The times count from the start of the run. */
  record Case(
      int replicas, Replacement replacement, Roles roles, long failureNanos, long closeNanos) {}

  /**
   * What the application has experienced.
   *
   * @param survived whether the original cluster has an active leader at the end
   * @param longestGapNanos the longest time without an active leader of that cluster
   */
  record Outcome(boolean survived, long longestGapNanos) {}

  private final Case variant;
  private final ReplicaRun run;
  private final Timeline timeline;
  private int wanted;
  private long gapNanos;
  private long longestGapNanos;

  FailureAndClose(Case variant, long seed) {
    this.variant = variant;
    run =
        new ReplicaRun(
            ReplicaPlan.withDefaults(ReplicaPlan.Source.PODS, List.of(ReplicaPlan.Fault.ROLL)),
            seed);
    // A wall clock drifts with its process, which would move the tick away from START_NANOS.
    run.clocks.forEach(clock -> clock.changeRate(0, NodeClock.TRUE_RATE));
    run.nightlyJob = Optional.of(JOB);
    timeline = run.timeline();
    wanted = variant.replicas();
  }

  /** Throws the first {@code Violation}, such as two active leaders. */
  Outcome play() {
    run.play(application -> {
      application.pods.scale(wanted);
      if (variant.replacement() == Replacement.BEFORE_CLOSE) {
        timeline.at(START_NANOS - REPLACEMENT_NANOS, () -> application.pods.scale(++wanted));
      }
      timeline.runUntil(START_NANOS - MILLISECOND);
      List<Pod> pods =
          application.pods.all().stream()
              .sorted(Comparator.comparing(pod -> !pod.isLeader()))
              .toList();
      assertEquals(wanted, pods.stream().filter(Pod::isMember).count(), this::report);
      timeline.at(
          START_NANOS + variant.failureNanos(),
          () -> fail(pods.get(variant.roles().failing), application));
      timeline.at(
          START_NANOS + variant.closeNanos(),
          () -> close(pods.get(variant.roles().closing), application));
      measureGaps(application);
    });
    return new Outcome(gapNanos == 0, longestGapNanos);
  }

  String report() {
    return variant + "\n" + run.report();
  }

  private void fail(Pod pod, Application application) {
    for (int host = 0; host < run.plan.hosts(); host++) {
      run.cut(pod.host, host, FOREVER_NANOS);
    }
    pod.lose(true, FOREVER_NANOS);
    application.pods.scale(--wanted);
  }

  private void close(Pod pod, Application application) {
    pod.terminate(KILL_NANOS, 0);
    if (variant.replacement() != Replacement.AT_CLOSE) {
      application.pods.scale(--wanted);
    }
  }

  private void measureGaps(Application application) {
    long origin = application.leader().orElseThrow().configuration().origin();
    long endNanos =
        START_NANOS + Math.max(variant.failureNanos(), variant.closeNanos()) + OBSERVED_NANOS;
    while (timeline.now() < endNanos) {
      timeline.runUntil(timeline.now() + Site.POLL_NANOS);
      boolean isLed =
          application.leader().filter(pod -> pod.configuration().origin() == origin).isPresent();
      gapNanos = isLed ? 0 : gapNanos + Site.POLL_NANOS;
      longestGapNanos = Math.max(longestGapNanos, gapNanos);
    }
  }
}
