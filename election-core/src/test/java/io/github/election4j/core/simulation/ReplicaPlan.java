/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.simulation;

import static io.github.election4j.core.simulation.Nanos.MILLISECOND;
import static io.github.election4j.core.simulation.Nanos.SECOND;

import io.github.election4j.Activation;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Member;
import io.github.election4j.core.driver.GroupDriver;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.replicas.ReplicaPolicy;
import io.github.election4j.spi.StartOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * What a seed fixes before a run of replicas begins.
 *
 * @param hosts the number of addresses. With few of them, new processes reuse addresses at once
 * @param source what kind of list the replicas have
 * @param faults the kinds that may happen. A subset lets rare kinds meet more often
 */
public record ReplicaPlan(
    int hosts,
    Source source,
    long stalenessNanos,
    List<Fault> faults,
    long maxFaultGapNanos,
    ElectionSettings settings,
    Duration stretchUpTo) {

  /**
   * Low enough that the wall clocks, which drift with their processes, agree within a bootstrap.
   */
  public static final double DRIFT = 0.02;

  static final int MAX_REPLICAS = 12;

  public enum Source {
    /** Names the pods of a moment within the staleness. */
    NAME,
    /** Always names all addresses. */
    FIXED,
    /** Names only the caller's side of a partition, which breaks the assumption. */
    LYING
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
    /** Lookups fail, or return nothing. */
    BREAK_LOOKUPS
  }

  private static final List<Fault> ORDERLY = List.of(Fault.SCALE, Fault.ROLL);

  public static ReplicaPlan draw(RandomGenerator random) {
    boolean orderly = random.nextInt(5) == 0;
    boolean fixed = !orderly && random.nextInt(5) == 0;
    List<Fault> faults = new ArrayList<>(orderly ? ORDERLY : List.of(Fault.KILL_VOTERS));
    for (Fault fault : Fault.values()) {
      if (!orderly && random.nextBoolean()) {
        faults.add(fault);
      }
    }
    int[] hosts = {4, 7, MAX_REPLICAS + 4};
    return new ReplicaPlan(
        fixed ? random.nextInt(1, 7) : hosts[random.nextInt(hosts.length)],
        fixed ? Source.FIXED : Source.NAME,
        fixed ? 0 : random.nextLong(SECOND, 5 * SECOND),
        List.copyOf(faults),
        random.nextLong(500, 8_000) * MILLISECOND,
        settings(!orderly && random.nextInt(4) == 0),
        Duration.ofMillis(random.nextBoolean() ? 150 : 1_200));
  }

  /** Partitions that last, and a list that hides the other side. */
  public static ReplicaPlan lying() {
    return new ReplicaPlan(
        7,
        Source.LYING,
        SECOND,
        List.of(Fault.PARTITION),
        SECOND,
        settings(false),
        Duration.ofMillis(150));
  }

  private static ElectionSettings settings(boolean refusedMeansDead) {
    Duration timeout = Duration.ofMillis(150);
    return new ElectionSettings(
        "g",
        new ElectionSettings.Timing(
            Duration.ofMillis(50), timeout, timeout.multipliedBy(2), timeout),
        new ElectionSettings.Lease(timeout, DRIFT, Activation.WHEN_EXCLUSIVE, refusedMeansDead),
        1,
        new ElectionSettings.HandOver(
            Duration.ofMillis(400),
            Duration.ofSeconds(5),
            false,
            ElectionSettings.AllowAdmin.NONE));
  }

  /** Whether nothing fails, so that the cluster must never be without a leader for long. */
  boolean isOrderly() {
    return faults.equals(ORDERLY);
  }

  public MachineSettings machineSettings() {
    return GroupDriver.machineSettings(
        settings, StartOptions.DEFAULTS.withStretchUpTo(stretchUpTo));
  }

  public ReplicaPolicy newPolicy(Member self) {
    return new ReplicaPolicy(self, "the list", stalenessNanos, machineSettings());
  }

  /** A clock at the bound of the drift, which may overflow during the run. */
  public static NodeClock newClock(RandomGenerator random) {
    long start =
        random.nextInt(4) == 0 ? Long.MAX_VALUE - random.nextLong(30 * SECOND) : random.nextLong();
    return new NodeClock(start, NodeClock.rateOff(random.nextBoolean() ? DRIFT : -DRIFT));
  }

  @Override
  public String toString() {
    return "%d hosts, %s list, staleness %d ms, refusedMeansDead %s, stretch up to %s, faults %s"
        .formatted(
            hosts,
            source,
            stalenessNanos / MILLISECOND,
            settings.lease().refusedMeansDead(),
            stretchUpTo,
            faults);
  }
}
