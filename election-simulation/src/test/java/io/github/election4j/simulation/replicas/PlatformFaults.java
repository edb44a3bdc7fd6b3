/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.replicas;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.simulation.replicas.Pods.Pod;
import io.github.election4j.simulation.replicas.ReplicaPlan.Fault;
import io.github.election4j.simulation.replicas.ReplicaPlan.Quirk;
import io.github.election4j.simulation.replicas.ReplicaPlan.Source;
import io.github.election4j.wire.Configuration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Injects the faults of a {@link ReplicaPlan}, each into one of the applications. */
final class PlatformFaults {

  private static final long FAULTS_NANOS = 25 * SECOND;
  private static final long MAX_FAULT_NANOS = 8 * SECOND;

  private final Site site;
  private final ReplicaPlan plan;
  private final Timeline timeline;
  private final RandomGenerator random;
  private final List<Application> applications;

  private long end;
  private long calmFrom;
  private boolean pausesLeaders;

  PlatformFaults(Site site, List<Application> applications) {
    this.site = site;
    this.applications = applications;
    plan = site.plan();
    timeline = site.timeline();
    random = site.random();
    applications.forEach(
        application -> application.whenFounderCampaigns(pod -> disturbBootstrap(application)));
  }

  /** A pause at a random time would seldom meet a change of members, so some pauses aim at one. */
  void addPausesOfLeaders() {
    pausesLeaders = true;
    for (Application application : applications) {
      application.whenMembersChange(_ -> {
        if (random.nextInt(3) == 0) {
          timeline.after(0, () -> pauseLeader(application));
        }
      });
    }
  }

  /** Most of these pauses outlast the lease, and some outlast the followers' wait. */
  private void pauseLeader(Application application) {
    if (timeline.now() < end) {
      long nanos = random.nextLong(12 * plan.settings().timing().minElectionTimeout().toNanos());
      lastsFor(nanos);
      application.pauseLeader(nanos);
    }
  }

  /** Returns when no more pods are scaled. */
  void run() {
    end = timeline.now() + FAULTS_NANOS;
    injectNext();
    for (long at = timeline.now(); pausesLeaders && at < end; at += random.nextLong(5 * SECOND)) {
      timeline.at(at, () -> applications.forEach(this::pauseLeader));
    }
    timeline.runUntil(timeline.now() + FAULTS_NANOS + SECOND);
  }

  /** When the last fault has ended. */
  long calmFrom() {
    return calmFrom;
  }

  private void injectNext() {
    if (timeline.now() >= end) {
      return;
    }
    timeline.after(
        random.nextLong(random.nextInt(3) == 0 ? 200 * MILLISECOND : plan.maxFaultGapNanos()),
        this::injectNext);
    Application target = applications.get(random.nextInt(applications.size()));
    Fault fault = plan.faults().get(random.nextInt(plan.faults().size()));
    long nanos = random.nextLong(MILLISECOND, random.nextBoolean() ? SECOND : MAX_FAULT_NANOS);
    lastsFor(nanos);
    site.hosts()
        .trace(
            "platform",
            "%s for %d ms in application %d"
                .formatted(fault, nanos / MILLISECOND, applications.indexOf(target)));
    if (target.pods.all().isEmpty()) {
      target.pods.scale(target.randomCount());
    } else {
      inject(
          fault,
          target,
          target.leader().filter(pod -> random.nextBoolean()).orElseGet(target::anyPod),
          nanos);
    }
  }

  private void lastsFor(long nanos) {
    calmFrom = Math.max(calmFrom, timeline.now() + nanos);
  }

  /** Takes a later step of a fault, unless the faults are over by then. */
  private void later(long nanos, Runnable step) {
    if (timeline.now() + nanos < end + SECOND) {
      timeline.after(nanos, step);
    }
  }

  private void inject(Fault fault, Application target, Pod pod, long nanos) {
    switch (fault) {
      case SCALE -> target.pods.scale(target.randomCount());
      case ROLL -> target.pods.roll(random.nextInt(1, 4));
      case REUSE_ADDRESSES -> reuseAddresses(target, Set.of(), nanos);
      case STRAND -> {
        if (plan.listsPods()) {
          replaceUnrecorded(target, pod, nanos);
        } else {
          strand(target, nanos);
        }
      }
      case SWAP_ADDRESSES -> {
        if (plan.has(Quirk.ADDRESSES_RETURN) && nanos > SECOND) {
          target.list.alsoList(otherThan(target).list, nanos);
          otherThan(target).list.alsoList(target.list, nanos);
        } else {
          swapAddresses(target, nanos);
        }
      }
      case TAKE_OVER_ADDRESS -> {
        pod.lose(false, 0);
        applications.forEach(application -> application.list.breakFor(nanos));
        timeline.after(MILLISECOND, () -> otherThan(target).pods.addAt(pod.host));
      }
      case SCALE_TO_ZERO -> {
        target.pods.scale(0);
        timeline.after(nanos, target::scaleForCalm);
      }
      case KILL -> pod.crash(nanos);
      case KILL_VOTERS -> killVoters(target, pod.configuration(), nanos);
      case CRASH_LOOP -> crashUntil(pod, timeline.now() + nanos);
      case LOSE_HOST -> pod.lose(true, nanos);
      case LOSE_NODE -> target.podsOnNodeOf(pod).forEach(each -> each.lose(true, nanos));
      case CUT_CLOSE_SHORT -> {
        if (!pod.isTerminating()) {
          pod.terminate(random.nextLong(300 * MILLISECOND), nanos);
        }
      }
      case PARTITION -> partition(target, pod, nanos);
      case PAUSE -> pod.process().ifPresent(process -> process.pauseFor(nanos));
      case INELIGIBLE -> makeIneligible(target, pod, nanos);
      case BREAK_LOOKUPS -> {
        if (plan.listsPods() && random.nextBoolean()) {
          switch (random.nextInt(3)) {
            case 0 -> target.list.breakFor(pod.host, nanos);
            case 1 -> target.list.refuseTokenFor(pod.host, nanos);
            default ->
                target.pods.all().forEach(each -> target.list.refuseTokenFor(each.host, nanos));
          }
          target.pods.roll(1);
        } else {
          target.list.breakFor(nanos);
        }
      }
      case LIST_CALLER_ALONE ->
          target.list.listCallerAloneFor(plan.has(Quirk.TWO_FOUNDERS) ? nanos : 0);
    }
  }

  /** A fault at a random time would seldom come between a founder's agreement and its binding. */
  private void disturbBootstrap(Application application) {
    if (timeline.now() < end && plan.faults().contains(Fault.KILL) && random.nextBoolean()) {
      Pod victim = application.anyPod();
      timeline.after(0, () -> victim.crash(MILLISECOND));
    }
  }

  private void killVoters(Application target, Configuration members, long nanos) {
    for (Pod pod : target.pods.all()) {
      if (members.isVoter(pod.id) && random.nextInt(4) != 0) {
        if (random.nextBoolean()) {
          pod.crash(random.nextLong(nanos));
        } else {
          pod.lose(false, random.nextLong(nanos));
        }
      }
    }
  }

  private void crashUntil(Pod pod, long until) {
    if (timeline.now() < until) {
      pod.crash(random.nextLong(300) * MILLISECOND);
      timeline.after(random.nextLong(1, 1_500) * MILLISECOND, () -> crashUntil(pod, until));
    }
  }

  /** Cuts off one pod, with some other addresses. New pods appear on both sides. */
  private void partition(Application target, Pod pod, long nanos) {
    Set<Integer> inside = new HashSet<>(List.of(pod.host));
    int odds = random.nextInt(2, 8);
    for (int host = 0; host < plan.hosts(); host++) {
      if (random.nextInt(odds) == 0) {
        inside.add(host);
      }
    }
    if (plan.source() == Source.LYING) {
      target.list.onPartition(inside);
      cutOff(inside, FAULTS_NANOS);
      end = timeline.now();
    } else {
      cutOff(inside, nanos);
    }
  }

  /** The {@code stranded} hosts end on the side of the old addresses. */
  private void reuseAddresses(Application target, Set<Integer> stranded, long nanos) {
    Set<Integer> old =
        target.pods.all().stream()
            .map(pod -> pod.host)
            .filter(host -> !stranded.contains(host))
            .collect(Collectors.toCollection(TreeSet::new));
    target.pods.roll(Math.max(1, old.size()));
    later(
        SECOND,
        () -> {
          cutOff(Stream.concat(old.stream(), stranded.stream()).collect(Collectors.toSet()), nanos);
          old.forEach(host ->
              target.pods.addAt(host).ifPresent(pod -> pod.setFresher(!stranded.isEmpty())));
        });
  }

  /**
   * All pods end. A new one starts under the record of an old one, and a second after that record
   * is gone.
   */
  private void replaceUnrecorded(Application target, Pod old, long nanos) {
    target.list.records.stall(old.record.address(), nanos);
    target.pods.removeAll();
    target.pods.addAt(old.host);
    later(nanos / 2, () -> target.pods.scale(Math.min(2, plan.hosts() / plan.applications())));
  }

  /** The stranded pod has the longer staleness, and the pods that it then meets the shorter. */
  private void strand(Application target, long nanos) {
    long waitNanos = plan.stalenessNanos() + SECOND;
    Optional<Pod> stranded = target.pods.addAt(0);
    if (stranded.isPresent()) {
      stranded.get().setFresher(false);
      stranded.get().leaveUnmanagedFor(waitNanos + SECOND + nanos);
      cutOff(Set.of(0), waitNanos + SECOND);
      lastsFor(waitNanos + SECOND + nanos);
      later(waitNanos, () -> reuseAddresses(target, Set.of(0), nanos));
    }
  }

  /**
   * The target's pods are deleted, and the other application takes their addresses, while the
   * target starts at others. Then that application gives some up, and the target takes those.
   */
  private void swapAddresses(Application target, long nanos) {
    Application other = otherThan(target);
    List<Integer> freed = target.pods.removeAll();
    freed.forEach(other.pods::addAt);
    other.pods.roll(1);
    later(
        nanos,
        () -> {
          other.pods.scale(other.randomCount());
          target.pods.scale(target.randomCount());
        });
  }

  /** The same one, if it is alone. */
  private Application otherThan(Application one) {
    return applications.get((applications.indexOf(one) + 1) % applications.size());
  }

  private void cutOff(Set<Integer> inside, long nanos) {
    for (int one : inside) {
      for (int other = 0; other < plan.hosts(); other++) {
        if (!inside.contains(other)) {
          site.hosts().cut(one, other, nanos);
        }
      }
    }
    lastsFor(nanos);
  }

  private void makeIneligible(Application target, Pod first, long nanos) {
    boolean most = random.nextBoolean();
    for (Pod pod : target.pods.all()) {
      if (pod.equals(first) || (most && random.nextInt(5) != 0)) {
        pod.process()
            .ifPresent(process -> {
              process.setEligible(false);
              timeline.after(nanos, () -> process.setEligible(true));
            });
      }
    }
  }
}
