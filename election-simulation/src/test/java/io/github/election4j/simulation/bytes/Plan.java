/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.Activation;
import io.github.election4j.Election;
import io.github.election4j.ElectionSettings;
import io.github.election4j.core.driver.timeouts.DelayTracker;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.internal.engine.ElectionPlan;
import io.github.election4j.simulation.replicas.ReplicaPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What a seed fixes before its run begins.
 *
 * @param hosts the machines, of which the first {@code founders} found every group
 * @param members how many hosts the operator wants at first, the founders included
 * @param discovered whether the founders discover each other. The other hosts then start later,
 *     with the same options
 * @param elections the settings of each group. Every process runs all groups
 * @param faults the kinds that may be injected. A subset lets rare kinds meet more often
 * @param strayObserver whether the founders name an observer whose address leads to another member
 * @param ceilings each start of a member draws one: how many times its times may stretch
 * @param work what the leaders run
 */
public record Plan(
    int hosts,
    int founders,
    int members,
    boolean discovered,
    List<ElectionSettings> elections,
    Duration yieldAfter,
    boolean repetition,
    boolean strayObserver,
    List<HostFault> faults,
    long maxFaultGapNanos,
    List<Integer> ceilings,
    Duration delayPeriod,
    Work work) {

  public enum Work {
    TASK,
    /** An infrequent job whose run lasts as long as the leadership, so leases can be resumed. */
    LONG_RUN,
    /** The same, on members with {@code volatileVotes()}. */
    LONG_RUN_WITH_VOLATILE_VOTES
  }

  /** After these faults a member with volatile votes could break its promises. */
  private static final Set<HostFault> RESTARTS =
      EnumSet.of(
          HostFault.KILL,
          HostFault.POWER_LOSS,
          HostFault.CLOSE_ELECTION,
          HostFault.CLOSE_PROCESS,
          HostFault.FAIL_PROCESS,
          HostFault.REPLACE_MEMBER,
          HostFault.LOSE_FOUNDERS);

  public static final long FAULTS_END_NANOS = 8 * SECOND;

  /** 1 stands for fixed times. Such members refuse more than four times their promise. */
  private static final List<List<Integer>> CEILINGS =
      List.of(List.of(1), List.of(3), List.of(8), List.of(1, 8), List.of(1, 2, 8, 13));

  /** Half of the plans wait for all founders, as by default. In the others a majority suffices. */
  int minimumFounders() {
    return faults.size() % 2 == 0 ? ElectionPlan.ALL_FOUNDERS : founders / 2 + 1;
  }

  static Plan draw(Dice dice) {
    int members = dice.oneOf(List.of(3, 3, 4, 5));
    boolean discovered = members == 3 && dice.oneIn(4);
    int founders = discovered || !dice.oneIn(3) ? members : members == 5 ? 3 : 1;
    // A small drift leaves little time between the end of a lease and that of its promises.
    double drift = dice.oneOf(List.of(0.1, 0.01));
    boolean refusedMeansDead = dice.oneIn(3);
    boolean mixedTimes = dice.oneIn(4);
    List<ElectionSettings> elections =
        IntStream.range(0, dice.oneOf(List.of(1, 2, 2, 3, 6)))
            .mapToObj(i -> settings("g" + i, mixedTimes ? 1 + i % 2 : 1, drift, refusedMeansDead))
            .toList();
    List<HostFault> faults = new ArrayList<>(List.of(HostFault.PARTITION));
    for (HostFault kind : HostFault.values()) {
      // With refusedMeansDead the user has stated that only a member's own host refuses.
      if (dice.oneIn(2) && !(refusedMeansDead && kind == HostFault.FIREWALL)) {
        faults.add(kind);
      }
    }
    return new Plan(
        members + (discovered ? 3 : dice.below(2)),
        founders,
        members,
        discovered,
        elections,
        dice.oneIn(6) ? Duration.ofSeconds(1) : Duration.ZERO,
        !dice.oneIn(8),
        !discovered && dice.oneIn(5),
        List.copyOf(faults),
        dice.oneOf(List.of(200, 600, 1_200)) * MILLISECOND,
        dice.oneOf(CEILINGS),
        Duration.ofNanos(dice.millis(200, 1_200)),
        Work.TASK);
  }

  /** The same plan with long runs, more pauses and more changes. Discovery needs stored votes. */
  Plan withLongRuns(boolean wantsVolatileVotes) {
    boolean isVolatile = wantsVolatileVotes && !discovered;
    List<HostFault> kinds = new ArrayList<>(faults);
    kinds.removeIf(kind -> isVolatile && RESTARTS.contains(kind));
    kinds.addAll(Collections.nCopies(6, HostFault.PAUSE));
    kinds.addAll(Collections.nCopies(3, HostFault.CHANGE_MEMBERS));
    return new Plan(
        hosts,
        founders,
        members,
        discovered,
        elections,
        yieldAfter,
        repetition,
        strayObserver,
        List.copyOf(kinds),
        maxFaultGapNanos,
        ceilings,
        delayPeriod,
        isVolatile ? Work.LONG_RUN_WITH_VOLATILE_VOTES : Work.LONG_RUN);
  }

  boolean hasLongRuns() {
    return work != Work.TASK;
  }

  boolean hasVolatileVotes() {
    return work == Work.LONG_RUN_WITH_VOLATILE_VOTES;
  }

  /** The hosts of replicas. Their faults come from the {@code Orchestrator}. */
  static Plan of(ReplicaPlan replicas) {
    return new Plan(
        replicas.hosts(),
        0,
        0,
        false,
        List.of(replicas.settings()),
        Duration.ZERO,
        true,
        false,
        List.of(),
        0,
        List.of(1),
        Duration.ofSeconds(1),
        Work.TASK);
  }

  /** Three members of each group with the default times, and no faults. */
  public static Plan calm(int groups) {
    ElectionSettings defaults = Election.builder().settings();
    return calm(groups, defaults.timing(), defaults.lease().promise(), 2);
  }

  /** The same with the times of {@code LOCAL}, which stretch up to about 2 s. */
  public static Plan calmAndFast(int groups) {
    return calm(groups, ElectionSettings.Timing.LOCAL, Duration.ofMillis(150), 13);
  }

  /** The same with other times, which stretch by up to the factor {@code ceiling}. */
  public static Plan calm(
      int groups, ElectionSettings.Timing timing, Duration promise, int ceiling) {
    ElectionSettings.Lease lease =
        new ElectionSettings.Lease(promise, 0.1, Activation.WHEN_EXCLUSIVE, false);
    return new Plan(
        3,
        3,
        3,
        false,
        IntStream.range(0, groups)
            .mapToObj(i ->
                TestPlan.of(settings("g" + i, 1, 0.1, false))
                    .timing(timing)
                    .lease(lease)
                    .settings())
            .toList(),
        Duration.ZERO,
        true,
        false,
        List.of(),
        0,
        List.of(ceiling),
        DelayTracker.DEFAULT_PERIOD,
        Work.TASK);
  }

  private static ElectionSettings settings(
      String group, int slowness, double drift, boolean refusedMeansDead) {
    Duration interval = Duration.ofMillis(50).multipliedBy(slowness);
    Duration timeout = interval.multipliedBy(3);
    return new ElectionSettings(
        group,
        new ElectionSettings.Timing(interval, timeout, timeout.multipliedBy(2), timeout),
        new ElectionSettings.Lease(timeout, drift, Activation.WHEN_EXCLUSIVE, refusedMeansDead),
        1,
        new ElectionSettings.HandOver(
            Duration.ofMillis(400),
            Duration.ofSeconds(1),
            false,
            ElectionSettings.AllowAdmin.NONE));
  }

  /** By how much the longest election timeout may grow; 0 if all times are fixed. */
  long longestStretchNanos() {
    long timeout =
        elections.stream()
            .mapToLong(each -> each.timing().maxElectionTimeout().toNanos())
            .max()
            .orElseThrow();
    return timeout * (Collections.max(ceilings) - 1);
  }

  /** The bound on the drift of each clock, which all groups share. */
  double maxClockDrift() {
    return elections.getFirst().lease().maxClockDrift();
  }

  /** Whether a refused connect counts as proof of death, in all groups. */
  boolean refusedMeansDead() {
    return elections.getFirst().lease().refusedMeansDead();
  }

  @Override
  public String toString() {
    return "%d hosts, %d %s founders, %d groups, drift %s, repetition %s, refusedMeansDead %s, ceilings %s, %s, faults %s"
        .formatted(
            hosts,
            founders,
            discovered ? "discovered" : "listed",
            elections.size(),
            maxClockDrift(),
            repetition,
            refusedMeansDead(),
            ceilings,
            work,
            faults);
  }
}
