/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.replicas;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.Member;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.simulation.replicas.Pods.Pod;
import io.github.election4j.wire.Configuration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Does one ordinary thing after another to a settled cluster, and demands more than {@link
 * PlatformFaults} can: that the same cluster goes on, and that new replicas are admitted at once.
 */
final class Drills {

  private static final int DRILLS = 4;

  /** A start, a lookup that hangs, and a few inquiries. */
  private static final long ADMISSION_NANOS = 6 * SECOND;

  private final Site site;
  private final ReplicaPlan plan;
  private final Timeline timeline;
  private final RandomGenerator random;
  private final Application application;
  private final Pods pods;

  Drills(Site site, Application application) {
    this.site = site;
    this.application = application;
    plan = site.plan();
    timeline = site.timeline();
    random = site.random();
    pods = application.pods;
  }

  void run() {
    if (random.nextInt(4) == 0) {
      correctBrokenImage(random.nextInt(2, 5));
    }
    for (int drill = 0; drill < DRILLS; drill++) {
      switch (random.nextInt(7)) {
        case 0, 1, 2 -> drill("stop and kill", List.of(3, 3, 4, 4, 5, 6), () -> stop(true));
        case 3 -> drill("stop", List.of(2, 2, 2, 3, 5), () -> stop(false));
        case 4 -> drill("lose a node", List.of(3, 6, 9, 9), this::loseNode);
        case 5 -> drill("admit", List.of(1, 3), this::admitDuringHandOver);
        default -> drill("restart", List.of(3, 4), this::restartWithoutList);
      }
    }
    settle();
  }

  /** {@code counts} are the numbers of pods at which the drill is most likely to go wrong. */
  private void drill(String name, List<Integer> counts, Runnable steps) {
    pods.scale(counts.get(random.nextInt(counts.size())));
    settle();
    site.hosts().trace("platform", "drill: " + name);
    steps.run();
  }

  /** Afterwards every process is older than the staleness, and votes have had time to move. */
  private void settle() {
    long nanos = plan.closeNanos() + 4 * plan.stalenessNanos() + 30 * SECOND;
    await(application::areMembersRight, nanos, Invariant.MEMBERS_IN_TIME);
    timeline.runUntil(timeline.now() + plan.stalenessNanos() + 4 * SECOND);
    await(application::areMembersRight, SECOND, Invariant.MEMBERS_IN_TIME);
  }

  /** The pods of the first deployment are listed and never answer. The probe gates each step. */
  private void correctBrokenImage(int count) {
    pods.setImageBroken(true);
    pods.scale(count);
    timeline.runUntil(timeline.now() + SECOND);
    pods.setImageBroken(false);
    pods.roll(1);
    long stepNanos = Math.max(plan.stalenessNanos(), plan.stretchUpTo().toNanos()) + 7 * SECOND;
    await(
        () -> application.leader().isPresent(), (count + 2) * stepNanos, Invariant.LEADER_IN_TIME);
  }

  /** Stops the leader, another pod, or both. A kill comes at any moment of the close, or never. */
  private void stop(boolean killed) {
    if (random.nextBoolean()) {
      stretchTimes();
    }
    if (!killed && random.nextInt(3) == 0) {
      stopBesideIneligible();
      return;
    }
    Pod leader = application.leader().orElseThrow();
    Configuration before = leader.configuration();
    Pod observer =
        pods.all().stream()
            .filter(pod -> !before.isVoter(pod.id))
            .findFirst()
            .orElseGet(application::anyPod);
    List<Pod> stopped =
        Stream.of(
                random.nextInt(3) == 0 ? application.anyPod() : leader,
                random.nextBoolean() ? observer : application.anyPod())
            .limit(killed && random.nextBoolean() ? 2 : 1)
            .distinct()
            .toList();
    boolean survives = !killed || hasQuorumWithout(stopped, before);
    boolean atChange = killed && random.nextBoolean();
    long killNanos =
        killed && !atChange
            ? random.nextLong(random.nextBoolean() ? 30 * MILLISECOND : plan.maxTaskEndNanos())
            : plan.closeNanos() + SECOND;
    stopped.forEach(pod -> pod.terminate(killNanos, failoverNanos()));
    if (atChange) {
      killAtChange(stopped, before.voterCount());
    }
    if (survives) {
      awaitLeaderOf(before, stopped, plan.closeNanos());
    }
  }

  /**
   * A change of members takes milliseconds, so a kill at a random time would seldom come between
   * two.
   */
  private void killAtChange(List<Pod> closing, int voters) {
    application.whenMembersChange(members -> {
      if (members.stream().filter(Member::voter).count() != voters && random.nextInt(3) != 0) {
        timeline.after(
            0,
            () ->
                closing.stream()
                    .filter(pod -> pod.process().isPresent())
                    .forEach(pod -> pod.lose(false, failoverNanos())));
      }
    });
  }

  /** The others must elect a caretaker, with the vote of the leader that closes. */
  private void stopBesideIneligible() {
    Pod leader = application.leader().orElseThrow();
    Configuration before = leader.configuration();
    List<ReplicaHosts.Replica> others =
        pods.all().stream()
            .filter(pod -> !pod.equals(leader))
            .flatMap(pod -> pod.process().stream())
            .toList();
    int count = pods.all().size();
    others.forEach(process -> process.setEligible(false));
    timeline.runUntil(timeline.now() + SECOND);
    pods.scale(count - 1);
    leader.terminate(plan.closeNanos() + SECOND, failoverNanos());
    await(
        () -> leader.process().isEmpty(),
        plan.closeNanos() + 2 * SECOND,
        Invariant.MEMBERS_IN_TIME);
    others.forEach(process -> process.setEligible(true));
    awaitLeaderOf(before, List.of(), 0);
    pods.scale(count);
  }

  private void stretchTimes() {
    application.leader().flatMap(Pod::process).orElseThrow().pauseFor(300 * MILLISECOND);
    timeline.runUntil(timeline.now() + 2 * SECOND);
    await(application::areMembersRight, failoverNanos(), Invariant.MEMBERS_IN_TIME);
  }

  /** The cluster must survive if the pods allow voters of which no node has too many. */
  private void loseNode() {
    Configuration before = application.leader().orElseThrow().configuration();
    int tolerated = before.voterCount() - before.quorum();
    long possible =
        pods.all().stream()
            .collect(Collectors.groupingBy(pod -> plan.nodeOf(pod.host), Collectors.counting()))
            .values()
            .stream()
            .mapToLong(onNode -> Math.min(onNode, tolerated))
            .sum();
    List<Pod> lost = application.podsOnNodeOf(application.anyPod());
    lost.forEach(pod -> pod.lose(true, failoverNanos()));
    if (possible >= before.voterCount()) {
      awaitLeaderOf(before, lost, 0);
    }
  }

  /** The controller replaces the leader's pod while its task ends. */
  private void admitDuringHandOver() {
    timeline.runUntil(Math.max(timeline.now(), application.list.brokenUntil()));
    Pod leader = application.leader().orElseThrow();
    List<Pod> before = pods.all();
    leader.terminate(plan.closeNanos() + SECOND, 0);
    // A task that overruns its grace costs an election, during which nobody is admitted.
    await(
        () ->
            !leader.isLeader()
                || pods.all().stream().anyMatch(pod -> !before.contains(pod) && pod.isMember()),
        ADMISSION_NANOS / 2,
        Invariant.ADMITTED_IN_TIME);
  }

  /** The new process waits for its list, while the cluster goes on without it. */
  private void restartWithoutList() {
    Pod crashed = application.anyPod();
    Configuration before = crashed.configuration();
    if (hasQuorumWithout(List.of(crashed), before)) {
      long downNanos = random.nextLong(MILLISECOND, 8 * SECOND);
      long outageNanos = downNanos + failoverNanos();
      application.list.breakFor(outageNanos);
      crashed.crash(downNanos);
      timeline.runUntil(timeline.now() + outageNanos);
      awaitLeaderOf(before, List.of(), 0);
      // A lookup that hangs is given up to twice as long as the outage has lasted.
      await(crashed::isMember, 2 * outageNanos + ADMISSION_NANOS, Invariant.ADMITTED_IN_TIME);
    }
  }

  private long failoverNanos() {
    return plan.machineSettings().longestFailoverNanos() + 2 * SECOND;
  }

  private static boolean hasQuorumWithout(List<Pod> gone, Configuration members) {
    return members.voterCount() - gone.stream().filter(pod -> members.isVoter(pod.id)).count()
        >= members.quorum();
  }

  /** Waits until the processes that go have ended, and then for a leader of the same cluster. */
  private void awaitLeaderOf(Configuration before, List<Pod> going, long closeNanos) {
    await(
        () -> going.stream().allMatch(pod -> pod.process().isEmpty()),
        closeNanos + 2 * SECOND,
        Invariant.MEMBERS_IN_TIME);
    // A lease may outlast the majority that has promised it.
    timeline.runUntil(timeline.now() + plan.machineSettings().maxPromiseNanos());
    await(
        () ->
            application
                .leader()
                .filter(pod -> pod.configuration().origin() == before.origin())
                .isPresent(),
        failoverNanos(),
        Invariant.CLUSTER_SURVIVES);
  }

  private void await(BooleanSupplier condition, long nanos, Invariant invariant) {
    site.await(condition, nanos, invariant, application::describe);
  }
}
