/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.replicas;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.Activation;
import io.github.election4j.Election;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Member;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.replicas.facts.OwnPod;
import io.github.election4j.core.replicas.facts.ReplicaSettings;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.core.testkit.TestPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * What a seed fixes before a run of replicas begins.
 *
 * @param hosts the number of addresses. With few of them, new processes reuse addresses at once
 * @param applications how many share the addresses, all with the same group
 * @param source what kind of list the replicas have
 * @param stalenessNanos the longest of any process
 * @param faults the kinds that may happen. A subset lets rare kinds meet more often. With none, the
 *     run consists of {@link Drills}
 */
public record ReplicaPlan(
    int hosts,
    int applications,
    Source source,
    long stalenessNanos,
    Set<Quirk> quirks,
    List<Fault> faults,
    long maxFaultGapNanos,
    ElectionSettings settings,
    Duration stretchUpTo) {

  /**
   * Low enough that the wall clocks, which drift with their processes, agree within a bootstrap.
   */
  public static final double DRIFT = 0.02;

  /** The default grace period of scheduled runs. */
  public static final Duration JOB_GRACE = Duration.ofSeconds(15);

  public static final int MAX_REPLICAS = 12;
  static final int NODES = 3;

  public enum Source {
    /** Names the pods of a moment within the staleness. */
    NAME,
    /**
     * As {@link #NAME}, but each process starts at a second address of its host that is never
     * listed, and moves when a lookup names its host. Only the simulation of messages does that.
     */
    LATE_NAME,

    /** The pods of the API server: see {@link PodRecords}. */
    PODS,

    /** Always names all addresses. */
    FIXED,
    /** Names only the caller's side of a partition, which breaks the assumption. */
    LYING
  }

  /** A property of the platform that holds for a whole run. */
  public enum Quirk {
    /** Some processes have a fifth of the staleness, and lists that are so fresh. */
    MIXED_STALENESS,

    /** The wall clock of one host is wrong by an hour. */
    WRONG_CLOCK,

    /** Addresses say nothing of nodes, so each process is given its node as its zone. */
    ZONES,

    /** A cluster needs two founders. */
    TWO_FOUNDERS,

    /**
     * Addresses pass to the other application and back at once, and at times the lists name both
     * applications. Each breaks an assumption, so replicas may join the wrong cluster.
     */
    ADDRESSES_RETURN
  }

  /** What the platform, or chance, does to the pods. */
  public enum Fault {
    SCALE,
    /** Replaces all pods, a few at a time, with surge. */
    ROLL,
    /**
     * Rolls, and then starts pods at the old addresses, cut off, while stale lists still name
     * those.
     */
    REUSE_ADDRESSES,
    /**
     * The same, while the lowest address has a pod that has been cut off since its start. With a
     * list of pods, a new pod is stranded by a late status instead.
     */
    STRAND,

    /** Lets the pods of two applications take each other's addresses, twice. */
    SWAP_ADDRESSES,

    /**
     * A pod is killed, and while all lists are down, one of the other application gets its address.
     */
    TAKE_OVER_ADDRESS,

    SCALE_TO_ZERO,
    /** Kills a process, which starts again at its address. */
    KILL,
    /** Kills most voters at once. Some pods get new addresses. */
    KILL_VOTERS,
    CRASH_LOOP,
    /** A process vanishes, and stays listed for a while. */
    LOSE_HOST,
    PARTITION,
    PAUSE,
    INELIGIBLE,
    /** All pods of one node vanish, and stay listed for a while. */
    LOSE_NODE,

    /** A pod gets SIGTERM, and SIGKILL at any moment of its close. */
    CUT_CLOSE_SHORT,

    /** Lookups fail, are refused, return nothing, or never return. */
    BREAK_LOOKUPS,

    /** The name answers with the caller alone. Only with {@link Quirk#TWO_FOUNDERS}. */
    LIST_CALLER_ALONE
  }

  private static final List<Fault> ORDERLY = List.of(Fault.SCALE, Fault.ROLL);

  public static ReplicaPlan draw(RandomGenerator random) {
    return switch (random.nextInt(16)) {
      case 0, 1, 2, 3 -> drawDrills(random);
      // Among other faults, this one would seldom run to its end undisturbed.
      case 4 -> of(Source.NAME, 5 * SECOND, Set.of(Quirk.MIXED_STALENESS), Fault.STRAND);
      default -> drawFaults(random);
    };
  }

  /** The close timeout is as tight as the default, which is twice the grace. */
  private static ReplicaPlan drawDrills(RandomGenerator random) {
    Duration grace = Duration.ofMillis(random.nextInt(3) == 0 ? 8_000 : 400);
    return new ReplicaPlan(
        MAX_REPLICAS,
        1,
        Source.NAME,
        random.nextLong(SECOND, 5 * SECOND),
        random.nextBoolean() ? Set.of(Quirk.ZONES) : Set.of(),
        List.of(),
        0,
        settings(false, grace, grace.multipliedBy(2)),
        Duration.ofMillis(random.nextInt(3) == 0 ? 150 : 1_200));
  }

  private static ReplicaPlan drawFaults(RandomGenerator random) {
    boolean orderly = random.nextInt(5) == 0;
    boolean fixed = !orderly && random.nextInt(5) == 0;
    List<Fault> faults = new ArrayList<>(orderly ? ORDERLY : List.of(Fault.KILL_VOTERS));
    for (Fault fault : Fault.values()) {
      if (!orderly && random.nextBoolean()) {
        faults.add(fault);
      }
    }
    int applications = fixed || random.nextBoolean() ? 1 : 2;
    Set<Quirk> quirks = EnumSet.noneOf(Quirk.class);
    for (Quirk quirk : Quirk.values()) {
      if (random.nextInt(4) == 0 && (quirk == Quirk.WRONG_CLOCK || !(fixed || orderly))) {
        quirks.add(quirk);
      }
    }
    if (applications == 1) {
      quirks.remove(Quirk.ADDRESSES_RETURN);
    }
    int[] hosts = {4 + applications - 1, 7, MAX_REPLICAS + 4};
    return new ReplicaPlan(
        fixed ? random.nextInt(1, 7) : hosts[random.nextInt(hosts.length)],
        applications,
        fixed ? Source.FIXED : Source.NAME,
        fixed ? 0 : random.nextLong(SECOND, 5 * SECOND),
        quirks,
        List.copyOf(faults),
        random.nextLong(500, 8_000) * MILLISECOND,
        settings(!orderly && random.nextInt(4) == 0),
        Duration.ofMillis(random.nextBoolean() ? 150 : 1_200));
  }

  /**
   * Faults on Kubernetes. Addresses pass between the applications at once, and half of the runs
   * have few of them.
   */
  public static ReplicaPlan drawForPods(RandomGenerator random) {
    boolean orderly = random.nextInt(6) == 0;
    List<Fault> faults = new ArrayList<>(orderly ? ORDERLY : List.of(Fault.KILL_VOTERS));
    for (Fault fault : Fault.values()) {
      if (!orderly && fault != Fault.LIST_CALLER_ALONE && random.nextBoolean()) {
        faults.add(fault);
      }
    }
    int applications = random.nextInt(1, 3);
    int[] hosts = {2 + applications, 3 + applications, 7, MAX_REPLICAS + 4};
    return new ReplicaPlan(
        hosts[random.nextInt(hosts.length)],
        applications,
        Source.PODS,
        0,
        random.nextBoolean() ? Set.of(Quirk.ZONES) : Set.of(),
        List.copyOf(faults),
        random.nextLong(500, 8_000) * MILLISECOND,
        settings(!orderly && random.nextInt(4) == 0),
        Duration.ofMillis(random.nextBoolean() ? 150 : 1_200));
  }

  /** Partitions that last, and a list that hides the other side. */
  public static ReplicaPlan lying() {
    return of(Source.LYING, SECOND, Set.of(), Fault.PARTITION);
  }

  /** Two applications whose processes move to their listed addresses. */
  public static ReplicaPlan moving() {
    List<Fault> faults =
        List.of(Fault.KILL, Fault.ROLL, Fault.SCALE, Fault.SWAP_ADDRESSES, Fault.PARTITION);
    return new ReplicaPlan(
        7,
        2,
        Source.LATE_NAME,
        2 * SECOND,
        Set.of(),
        faults,
        4 * SECOND,
        settings(false),
        Duration.ofMillis(150));
  }

  /** One application with seven addresses, for tests that choose the rest. */
  static ReplicaPlan of(Source source, long stalenessNanos, Set<Quirk> quirks, Fault fault) {
    return new ReplicaPlan(
        7,
        1,
        source,
        stalenessNanos,
        quirks,
        List.of(fault),
        30 * SECOND,
        settings(false),
        Duration.ofMillis(150));
  }

  /** One application with the builder's default times, as they are with a scheduled job. */
  public static ReplicaPlan withDefaults(Source source, List<Fault> faults) {
    ElectionSettings.HandOver handOver =
        new ElectionSettings.HandOver(
            JOB_GRACE,
            JOB_GRACE.multipliedBy(3).dividedBy(2),
            false,
            ElectionSettings.AllowAdmin.NONE);
    return new ReplicaPlan(
        MAX_REPLICAS,
        1,
        source,
        source == Source.PODS ? 0 : 2 * SECOND,
        Set.of(),
        faults,
        0,
        TestPlan.of(Election.builder().settings()).handOver(handOver).settings(),
        Election.builder().stretchUpTo());
  }

  ReplicaPlan withHosts(int count) {
    return new ReplicaPlan(
        count,
        applications,
        source,
        stalenessNanos,
        quirks,
        faults,
        maxFaultGapNanos,
        settings,
        stretchUpTo);
  }

  private static ElectionSettings settings(boolean refusedMeansDead) {
    return settings(refusedMeansDead, Duration.ofMillis(400), Duration.ofSeconds(5));
  }

  private static ElectionSettings settings(
      boolean refusedMeansDead, Duration grace, Duration closeTimeout) {
    Duration timeout = Duration.ofMillis(150);
    return new ElectionSettings(
        "g",
        new ElectionSettings.Timing(
            Duration.ofMillis(50), timeout, timeout.multipliedBy(2), timeout),
        new ElectionSettings.Lease(timeout, DRIFT, Activation.WHEN_EXCLUSIVE, refusedMeansDead),
        1,
        new ElectionSettings.HandOver(
            grace, closeTimeout, false, ElectionSettings.AllowAdmin.NONE));
  }

  /** Whether nothing fails, so that the cluster must never be without a leader for long. */
  boolean isOrderly() {
    return !isDrills() && ORDERLY.containsAll(faults);
  }

  boolean listsPods() {
    return source == Source.PODS;
  }

  boolean isDrills() {
    return faults.isEmpty();
  }

  /** Whether messages may be lost, and lookups slow. */
  boolean isLossy() {
    return !isOrderly() && !isDrills();
  }

  /** The longest time that an interrupted task takes to end. In drills it may overrun its grace. */
  long maxTaskEndNanos() {
    return isDrills() ? settings.handOver().taskGrace().toNanos() * 3 / 2 : 200 * MILLISECOND;
  }

  /** The longest time that a close takes. */
  long closeNanos() {
    return settings.handOver().closeTimeout().toNanos() + machineSettings().longestFailoverNanos();
  }

  /** Without zones, each node has a range of hosts. */
  int nodeOf(int host) {
    return has(Quirk.ZONES) ? host % NODES : host * NODES / hosts;
  }

  public MachineSettings machineSettings() {
    return TestPlan.of(settings)
        .stretchUpTo(stretchUpTo)
        .minimumFounders(minimumFounders())
        .machineSettings();
  }

  boolean has(Quirk quirk) {
    return quirks.contains(quirk);
  }

  /** A process in the other application's cluster may lead it, beside the leader of its own. */
  public boolean demandsExclusivity() {
    return !has(Quirk.ADDRESSES_RETURN);
  }

  /** Whether the addresses and the lists behave as the design assumes. */
  boolean keepsAssumptions() {
    return demandsExclusivity() && source != Source.LYING;
  }

  int minimumFounders() {
    return has(Quirk.TWO_FOUNDERS) ? 2 : 1;
  }

  ReplicaSettings settingsOf(int host, Member self, long ownStalenessNanos, Optional<OwnPod> pod) {
    // The simulation of bytes has all hosts in 10.0.0.0/24, so its addresses show no node.
    boolean hasZone = !listsPods() && (has(Quirk.ZONES) || self.address().startsWith("10.0.0."));
    return new ReplicaSettings(
        self,
        self.address().startsWith(SimulatedReplica.GUESSED),
        switch (source) {
          case FIXED -> ReplicaSettings.Source.FIXED_LIST;
          case PODS -> ReplicaSettings.Source.PODS;
          case NAME, LATE_NAME, LYING -> ReplicaSettings.Source.DNS_NAME;
        },
        "the list",
        ownStalenessNanos,
        hasZone ? Optional.of("node " + nodeOf(host)) : Optional.empty(),
        pod,
        machineSettings());
  }

  /** A clock at the bound of the drift, which may overflow during the run. */
  public static NodeClock newClock(RandomGenerator random) {
    long start =
        random.nextInt(4) == 0 ? Long.MAX_VALUE - random.nextLong(30 * SECOND) : random.nextLong();
    return new NodeClock(start, NodeClock.rateOff(random.nextBoolean() ? DRIFT : -DRIFT));
  }

  @Override
  public String toString() {
    return "%d hosts, %d applications, %s list, staleness %d ms, %s, refusedMeansDead %s, stretch up to %s, faults %s"
        .formatted(
            hosts,
            applications,
            source,
            stalenessNanos / MILLISECOND,
            quirks,
            settings.lease().refusedMeansDead(),
            stretchUpTo,
            faults);
  }
}
