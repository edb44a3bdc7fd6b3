/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.replicas;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.replicas.Pods.Pod;
import io.github.election4j.wire.Configuration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Replicas whose leader has begun a long run, with what a {@link PausePlot} can do to them and
 * require of them. Times that a method takes as a range are in milliseconds.
 */
final class ClusterInRun {

  private static final long FOREVER_NANOS = 3_600 * SECOND;

  /** Kubernetes' default time between SIGTERM and SIGKILL. */
  private static final long KILL_NANOS = 30 * SECOND;

  private static final long RECOVERY_NANOS = 120 * SECOND;

  final ReplicaRun run;
  final Application application;
  final RandomGenerator random;

  /** The pod that started the run. That pod may no longer be the leader. */
  final Pod leader;

  final SimulatedReplica process;

  /** The other pods at the start of the story, in a random order. */
  final List<Pod> followers;

  private final Configuration firstMembers;

  ClusterInRun(ReplicaRun run, Application application, RandomGenerator random) {
    this.run = run;
    this.application = application;
    this.random = random;
    leader =
        application
            .leader()
            .orElseThrow(() -> new Violation(Invariant.LEADER_IN_TIME, application.describe()));
    process = processOf(leader);
    firstMembers = leader.configuration();
    followers = new ArrayList<>(application.pods.all());
    followers.remove(leader);
    Collections.shuffle(followers, random);
  }

  private static SimulatedReplica processOf(Pod pod) {
    return (SimulatedReplica) pod.process().orElseThrow();
  }

  /** Returns a random time in nanoseconds. */
  long between(long fromMillis, long untilMillis) {
    return random.nextLong(fromMillis * MILLISECOND, untilMillis * MILLISECOND);
  }

  long now() {
    return run.timeline().now();
  }

  // ---- what happens

  void pass(long nanos) {
    run.timeline().runUntil(now() + nanos);
  }

  /** Pauses the leader, and returns when it wakes up. */
  void pause(long nanos) {
    beginPause(nanos);
    pass(nanos);
  }

  void beginPause(long nanos) {
    run.trace(leader.id, "pauses for %d ms".formatted(nanos / MILLISECOND));
    process.pauseFor(nanos);
  }

  /** Loses all messages to and from the leader. */
  void cutOff(long nanos) {
    hosts().forEach(host -> run.cut(leader.host, host, nanos));
  }

  /** Loses all messages to the leader, whose heartbeats still arrive. */
  void deafen(long nanos) {
    hosts().forEach(host -> run.cutOneWay(host, leader.host, nanos));
  }

  private IntStream hosts() {
    return IntStream.range(0, run.plan.hosts());
  }

  /** The leader's machine falls silent, and stays listed. */
  void failMachine() {
    cutOff(FOREVER_NANOS);
    leader.lose(true, FOREVER_NANOS);
  }

  /** Gives the followers evidence that the leader's process has ended. */
  void suspectLeader() {
    followers.forEach(pod -> processOf(pod).suspect(leader.id));
  }

  void close(List<Pod> pods) {
    pods.forEach(pod -> pod.terminate(KILL_NANOS, 0));
  }

  void scaleBy(int count) {
    application.pods.scale(followers.size() + 1 + count);
  }

  // ---- what must hold

  boolean isRunLost() {
    return process.runsCutShort() > 0;
  }

  boolean hasSuccessor() {
    return application.leader().filter(pod -> !pod.equals(leader)).isPresent();
  }

  /** Waits longer than any window, so that the verdict has come. */
  void requireRunKept() {
    pass(3 * SECOND);
    require(!isRunLost(), Invariant.RUN_SURVIVES_PAUSE, "the run is lost");
  }

  void requireRunLostWithin(long nanos) {
    await(this::isRunLost, nanos, Invariant.GAP_IS_BRIEF, "the run continues");
  }

  void requireSuccessorWithin(long nanos) {
    await(this::hasSuccessor, nanos, Invariant.WAIT_FOR_RESUMPTION_ENDS, "no successor leads");
  }

  void requireSameMembers() {
    require(
        leader.configuration().equals(firstMembers),
        Invariant.CLUSTER_SURVIVES,
        "the leader has dropped a healthy member");
  }

  void requireRightMembers() {
    await(
        application::areMembersRight,
        RECOVERY_NANOS,
        Invariant.MEMBERS_IN_TIME,
        application.describe());
  }

  /** Replicas that have lost their majority recover too, but as a cluster with another origin. */
  void requireMajorityKept() {
    requireRightMembers();
    require(
        application.leader().orElseThrow().configuration().origin() == firstMembers.origin(),
        Invariant.CLUSTER_SURVIVES,
        "the majority is lost");
  }

  void require(boolean holds, Invariant invariant, String found) {
    if (!holds) {
      throw new Violation(invariant, "%s at %d ms".formatted(found, now() / MILLISECOND));
    }
  }

  private void await(BooleanSupplier condition, long nanos, Invariant invariant, String found) {
    long deadline = now() + nanos;
    while (!condition.getAsBoolean()) {
      require(now() < deadline, invariant, found);
      pass(Site.POLL_NANOS);
    }
  }
}
