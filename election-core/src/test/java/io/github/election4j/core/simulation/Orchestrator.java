/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.simulation;

import static io.github.election4j.core.simulation.Nanos.MILLISECOND;
import static io.github.election4j.core.simulation.Nanos.SECOND;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Role;
import io.github.election4j.core.simulation.Pods.Pod;
import io.github.election4j.core.simulation.ReplicaHosts.Replica;
import io.github.election4j.core.simulation.ReplicaPlan.Fault;
import io.github.election4j.core.simulation.ReplicaPlan.Source;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Runs replicas on a simulated platform: it injects the faults, and checks what a user would see.
 */
public final class Orchestrator {

  private static final long FAULTS_NANOS = 25 * SECOND;
  private static final long MAX_FAULT_NANOS = 8 * SECOND;
  private static final long POLL_NANOS = 20 * MILLISECOND;
  private static final long MAX_ORDERLY_GAP_NANOS = SECOND;

  /**
   * How much longer than the wait for the staleness a bootstrap may take, once the list is right.
   */
  private static final long RECOVERY_NANOS = 10 * SECOND;

  private final ReplicaPlan plan;
  private final Timeline timeline;
  private final RandomGenerator random;
  private final ReplicaHosts hosts;
  private final StaleList list;
  private final Pods pods;

  private long faultsEnd;

  /** When the last fault has ended. */
  private long calmFrom;

  private long activeTerm;
  private int leaderships;
  private long gapFrom;

  public Orchestrator(
      ReplicaPlan plan, Timeline timeline, RandomGenerator random, ReplicaHosts hosts) {
    this.plan = plan;
    this.timeline = timeline;
    this.random = random;
    this.hosts = hosts;
    list = new StaleList(plan, timeline, random, hosts);
    pods = new Pods(plan, timeline, random, hosts, list, this::onEvent);
  }

  public int leaderships() {
    return leaderships;
  }

  /** Throws the first {@link Violation}. */
  public void run() {
    scaleForCalm();
    if (plan.isOrderly() || plan.source() == Source.LYING || random.nextInt(4) != 0) {
      awaitLeader();
    }
    faultsEnd = timeline.now() + FAULTS_NANOS;
    injectNext();
    if (plan.isOrderly()) {
      gapFrom = timeline.now();
      watchGaps();
    }
    timeline.runUntil(faultsEnd + SECOND);
    scaleForCalm();
    timeline.runUntil(calmFrom);
    awaitLeader();
    await(this::areMembersRight, 3 * RECOVERY_NANOS, Invariant.MEMBERS_IN_TIME);
    if (plan.faults().contains(Fault.INELIGIBLE)) {
      leaveOneEligible();
    }
  }

  /** The one may be an observer, which only a caretaker can make a voter. */
  private void leaveOneEligible() {
    pods.all().forEach(pod -> pod.process().orElseThrow().setEligible(false));
    timeline.runUntil(timeline.now() + 3 * SECOND);
    Replica sole = anyPod().process().orElseThrow();
    sole.setEligible(true);
    await(sole::isActive, RECOVERY_NANOS, Invariant.ELIGIBLE_LEADS);
  }

  /** A fixed list bootstraps a cluster only when all of its processes run. */
  private void scaleForCalm() {
    if (plan.source() != Source.NAME) {
      pods.scale(plan.hosts());
    } else if (pods.all().isEmpty() || !plan.isOrderly()) {
      pods.scale(randomCount());
    }
  }

  private int randomCount() {
    return random.nextInt(
        1, Math.min(plan.hosts(), random.nextBoolean() ? 4 : ReplicaPlan.MAX_REPLICAS) + 1);
  }

  /** The list is right when the pods have closed or started, and the caches have expired. */
  private void awaitLeader() {
    long listIsRight = plan.settings().handOver().closeTimeout().toNanos() + plan.stalenessNanos();
    long wait = Math.max(plan.stalenessNanos(), plan.stretchUpTo().toNanos());
    // A bootstrap needs the replies of all at once, and the network may go on losing messages.
    long retries = plan.hosts() * SECOND / 2;
    await(
        () -> leader().isPresent(),
        listIsRight + wait + retries + RECOVERY_NANOS,
        Invariant.LEADER_IN_TIME);
  }

  private void await(BooleanSupplier condition, long nanos, Invariant invariant) {
    long deadline = timeline.now() + nanos;
    while (!condition.getAsBoolean()) {
      if (timeline.now() >= deadline) {
        throw new Violation(invariant, describe());
      }
      timeline.runUntil(timeline.now() + POLL_NANOS);
    }
  }

  private String describe() {
    return pods.all().stream()
        .map(
            pod ->
                "%n  %s: %s"
                    .formatted(pod.id, pod.process().map(Replica::describe).orElse("does not run")))
        .collect(Collectors.joining());
  }

  // ---- checks

  private Optional<Pod> leader() {
    return pods.all().stream()
        .filter(pod -> pod.process().filter(Replica::isActive).isPresent())
        .findFirst();
  }

  /** All pods are members and know the leader, and an odd number up to five of them vote. */
  private boolean areMembersRight() {
    Optional<Pod> leader = leader();
    if (leader.isEmpty() || !pods.areSettled()) {
      return false;
    }
    Configuration members = leader.get().process().orElseThrow().view().cluster().configuration();
    int count = pods.all().size();
    return members.members().size() == count
        && members.voterCount() == Math.min(5, (count - 1) | 1)
        && pods.all().stream()
            .map(pod -> pod.process().orElseThrow().view())
            .allMatch(
                view ->
                    view.cluster().configuration().equals(members) && view.leader().isPresent());
  }

  private void onEvent(Pod pod, ElectionEvent event) {
    if (event instanceof ElectionEvent.RoleChanged changed && changed.to() == Role.CANDIDATE) {
      disturbBootstrap(pod);
    }
    if (event instanceof ElectionEvent.TaskOverrun) {
      // Such a leader releases nothing, so the next one is elected as after a crash.
      gapFrom = timeline.now() + SECOND;
    }
    if (event instanceof ElectionEvent.LeadershipGained) {
      if (event.term() <= activeTerm) {
        timeline.fail(
            new Violation(
                Invariant.ACTIVE_TERMS_RISE,
                "%s is active in term %d, after term %d"
                    .formatted(pod.id, event.term(), activeTerm)));
      }
      activeTerm = event.term();
      leaderships++;
    }
  }

  private void watchGaps() {
    if (leader().isPresent()) {
      gapFrom = timeline.now();
    } else if (timeline.now() - gapFrom > MAX_ORDERLY_GAP_NANOS) {
      throw new Violation(Invariant.ORDERLY_GAP_IS_SHORT, describe());
    }
    timeline.after(POLL_NANOS, this::watchGaps);
  }

  // ---- faults

  private void injectNext() {
    if (timeline.now() >= faultsEnd) {
      return;
    }
    timeline.after(
        random.nextLong(random.nextInt(3) == 0 ? 200 * MILLISECOND : plan.maxFaultGapNanos()),
        this::injectNext);
    Fault fault = plan.faults().get(random.nextInt(plan.faults().size()));
    long nanos = random.nextLong(MILLISECOND, random.nextBoolean() ? SECOND : MAX_FAULT_NANOS);
    calmFrom = Math.max(calmFrom, timeline.now() + nanos);
    hosts.trace("platform", "%s for %d ms".formatted(fault, nanos / MILLISECOND));
    if (pods.all().isEmpty()) {
      pods.scale(randomCount());
    } else {
      inject(fault, leader().filter(pod -> random.nextBoolean()).orElseGet(this::anyPod), nanos);
    }
  }

  private Pod anyPod() {
    return pods.all().get(random.nextInt(pods.all().size()));
  }

  private void inject(Fault fault, Pod pod, long nanos) {
    switch (fault) {
      case SCALE -> pods.scale(randomCount());
      case ROLL -> pods.roll(random.nextInt(1, 4));
      case REUSE_ADDRESSES -> reuseAddresses(nanos);
      case SCALE_TO_ZERO -> {
        pods.scale(0);
        timeline.after(nanos, this::scaleForCalm);
      }
      case KILL -> pod.crash(nanos);
      case KILL_VOTERS -> killVoters(pod, nanos);
      case CRASH_LOOP -> crashUntil(pod, timeline.now() + nanos);
      case LOSE_HOST -> pod.lose(true, nanos);
      case PARTITION -> partition(pod, nanos);
      case PAUSE -> pod.process().ifPresent(process -> process.pauseFor(nanos));
      case INELIGIBLE -> makeIneligible(pod, nanos);
      case BREAK_LOOKUPS -> list.breakFor(nanos);
    }
  }

  /** A fault at a random time would seldom come between a founder's agreement and its binding. */
  private void disturbBootstrap(Pod candidate) {
    boolean bootstraps =
        candidate
            .process()
            .filter(
                process ->
                    process.view().cluster().configuration().id().equals(ConfigurationId.FIRST))
            .isPresent();
    if (bootstraps
        && timeline.now() < faultsEnd
        && plan.faults().contains(Fault.KILL)
        && random.nextBoolean()) {
      Pod victim = anyPod();
      timeline.after(0, () -> victim.crash(MILLISECOND));
    }
  }

  private void killVoters(Pod witness, long nanos) {
    Configuration members =
        witness
            .process()
            .map(process -> process.view().cluster().configuration())
            .orElse(Configuration.NONE);
    for (Pod pod : pods.all()) {
      if (members.isVoter(pod.id) && random.nextInt(4) != 0) {
        if (random.nextBoolean()) {
          pod.crash(random.nextLong(nanos));
        } else {
          pod.lose(false, random.nextLong(nanos));
        }
      }
    }
  }

  private void crashUntil(Pod pod, long end) {
    if (timeline.now() < end) {
      pod.crash(random.nextLong(300) * MILLISECOND);
      timeline.after(random.nextLong(1, 1_500) * MILLISECOND, () -> crashUntil(pod, end));
    }
  }

  /** Cuts off one pod, with some other addresses. New pods appear on both sides. */
  private void partition(Pod pod, long nanos) {
    Set<Integer> inside = new HashSet<>(List.of(pod.host));
    int odds = random.nextInt(2, 8);
    for (int host = 0; host < plan.hosts(); host++) {
      if (random.nextInt(odds) == 0) {
        inside.add(host);
      }
    }
    if (plan.source() == Source.LYING) {
      cutOff(inside, FAULTS_NANOS);
      faultsEnd = timeline.now();
    } else {
      cutOff(inside, nanos);
    }
  }

  private void reuseAddresses(long nanos) {
    Set<Integer> old =
        pods.all().stream().map(pod -> pod.host).collect(Collectors.toCollection(TreeSet::new));
    pods.roll(old.size());
    timeline.after(
        SECOND,
        () -> {
          cutOff(old, nanos);
          old.forEach(pods::addAt);
        });
  }

  private void cutOff(Set<Integer> inside, long nanos) {
    for (int one : inside) {
      for (int other = 0; other < plan.hosts(); other++) {
        if (!inside.contains(other)) {
          hosts.cut(one, other, nanos);
        }
      }
    }
    list.onPartition(inside);
    calmFrom = Math.max(calmFrom, timeline.now() + nanos);
  }

  private void makeIneligible(Pod first, long nanos) {
    boolean most = random.nextBoolean();
    for (Pod pod : pods.all()) {
      if (pod.equals(first) || (most && random.nextInt(5) != 0)) {
        pod.process()
            .ifPresent(
                process -> {
                  process.setEligible(false);
                  timeline.after(nanos, () -> process.setEligible(true));
                });
      }
    }
  }
}
