/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.Activation;
import io.github.election4j.Member;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.MachineSettings.Timing;
import io.github.election4j.core.testkit.Nanos;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.core.testkit.TestSettings;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Draws a plan from a seed. Each part has a generator of its own, so that leaving a fault out, or a
 * node, changes as little as possible of the rest.
 */
final class PlanMaker {

  private static final int[] SIZES = {1, 2, 3, 3, 3, 3, 4, 5, 5, 5, 6, 7, 8, 9};
  private static final double[] KIND_SHARES = {0.05, 0.2, 0.4, 0.7};

  private static final int MEMBERSHIP_RUNS = 5;

  private static final int ELIGIBILITY_RUNS = 4;

  private static final int STALLED_LEADER_RUNS = 5;

  /** The other kinds have runs of their own. */
  private static final Set<FaultKind> COMMON_KINDS =
      EnumSet.complementOf(EnumSet.of(FaultKind.INELIGIBLE, FaultKind.STALLED_LEADER));

  private static final int[] PRIORITIES = {1, 1, 1, 2, 5};

  /** One in so many runs mixes the default times with the fixed times of {@code LOCAL}. */
  private static final int MIXED_TIMING_RUNS = 13;

  private static final int FIXED_RUNS = 4;

  /** Multiples of the configured times. A member with fixed times refuses the last two. */
  private static final int[] CEILINGS = {3, 8, 13};

  private PlanMaker() {}

  static SimulationPlan make(RunId id) {
    return make(id, false, "");
  }

  /**
   * A plan for a run whose applications change the members.
   *
   * @param domain follows each host name
   */
  static SimulationPlan forCommands(RunId id, String domain) {
    return make(id, true, domain);
  }

  private static SimulationPlan make(RunId id, boolean commands, String domain) {
    SplittableRandom root = new SplittableRandom(id.seed() * 0x9E3779B97F4A7C15L + 1);
    Map<FaultKind, Double> intervals = intervalsInElections(id, root.split());
    ClusterPlan cluster = cluster(id, intervals.keySet(), commands, domain, root.split());
    SimulationPlan.Hardware hardware = hardware(cluster, root.split());
    return new SimulationPlan(id, cluster, hardware, faults(intervals, cluster, root.split()));
  }

  private static ClusterPlan cluster(
      RunId id, Set<FaultKind> kinds, boolean commands, String domain, SplittableRandom random) {
    boolean changesMembers = kinds.stream().anyMatch(FaultKind.OF_MEMBERS::contains);
    int drawn = SIZES[random.nextInt(SIZES.length)];
    int size = id.nodes().orElse(drawn);
    boolean plain = random.nextBoolean();
    List<Member> members = new ArrayList<>();
    for (int index = 0; index < size; index++) {
      members.add(member(index, domain, plain, random.split()));
    }
    int founders = random.nextBoolean() || !changesMembers ? size : 1 + random.nextInt(size);
    int voters = (int) members.subList(0, founders).stream().filter(Member::voter).count();
    SettingsPlan settings =
        new SettingsMaker(voters, changesMembers || commands)
            .make(size, kinds.contains(FaultKind.OTHER_SETTINGS), random.split());
    if (Math.floorMod(id.seed(), MIXED_TIMING_RUNS) == MIXED_TIMING_RUNS - 1) {
      settings = SettingsPlan.mixedTiming(size, id.seed());
    }
    settings = withCeilings(settings, kinds.contains(FaultKind.OTHER_SETTINGS), random.split());
    // Chosen by the number of the run, so that all other draws stay as they are.
    boolean yields = Math.floorMod(id.seed(), 5) == 2 && settings.hasOneMinimumQuorum();
    return new ClusterPlan(
        members,
        founders,
        yields ? settings.yielding() : settings,
        settings.longestHeartbeatNanos() * 2);
  }

  /**
   * Most runs stretch. In half of those the members have different ceilings or fixed times, and may
   * get others at a restart.
   */
  private static SettingsPlan withCeilings(
      SettingsPlan fixed, boolean changed, SplittableRandom random) {
    if (random.nextInt(FIXED_RUNS) == 0) {
      return fixed;
    }
    int usual = CEILINGS[random.nextInt(CEILINGS.length)];
    int[] factors = random.nextBoolean() ? new int[] {usual} : new int[] {1, 1, 2, usual, usual};
    List<MachineSettings> atFirst = withCeilings(fixed.atFirst(), factors, random.split());
    return new SettingsPlan(
        atFirst, changed ? withCeilings(fixed.later(), factors, random.split()) : atFirst);
  }

  private static List<MachineSettings> withCeilings(
      List<MachineSettings> fixed, int[] factors, SplittableRandom random) {
    List<MachineSettings> stretching = new ArrayList<>();
    for (MachineSettings each : fixed) {
      int factor = factors[random.nextInt(factors.length)];
      stretching.add(each.stretchingUpTo(factor * each.timing().minElectionNanos()));
    }
    return stretching;
  }

  /** The first node may always lead, so that there is somebody who can. */
  private static Member member(int index, String domain, boolean plain, SplittableRandom random) {
    String name = String.valueOf((char) ('a' + index));
    Member member = Member.of(name, name + domain + ":7400");
    if (plain) {
      return member;
    }
    member = member.withPriority(PRIORITIES[random.nextInt(PRIORITIES.length)]);
    if (index > 0 && random.nextInt(6) == 0) {
      return member.asObserver();
    }
    return index > 0 && random.nextInt(6) == 0 ? member.withPriority(0) : member;
  }

  private static SimulationPlan.Hardware hardware(ClusterPlan cluster, SplittableRandom random) {
    double drift = cluster.settings().driftOfAll();
    boolean withinDrift = random.nextInt(12) != 0;
    List<Long> starts = new ArrayList<>();
    List<Long> rates = new ArrayList<>();
    for (int index = 0; index < cluster.size(); index++) {
      starts.add(clockStart(random.split()));
      rates.add(clockRate(withinDrift ? drift : 0.5, random.split()));
    }
    long meanWrite = meanWrite(cluster, random);
    SimulationPlan.Delay delay = SimulationPlan.Delay.usual(cluster.heartbeatNanos());
    return new SimulationPlan.Hardware(starts, rates, withinDrift, meanWrite, delay);
  }

  /** Often no time at all; now and then more than a lease. */
  private static long meanWrite(ClusterPlan cluster, SplittableRandom random) {
    long longest =
        2
            * cluster.settings().atFirst().stream()
                .mapToLong(MachineSettings::leaseNanos)
                .max()
                .orElseThrow();
    return switch (random.nextInt(6)) {
      case 0, 1 -> cluster.heartbeatNanos() / (10 + random.nextInt(100));
      case 2 -> (long) (longest * Math.exp(-random.nextDouble() * Math.log(20)));
      default -> 0;
    };
  }

  /** Anything that {@code System.nanoTime} may return; often a few seconds before it overflows. */
  private static long clockStart(SplittableRandom random) {
    return random.nextInt(3) == 0
        ? Long.MAX_VALUE - random.nextLong(20 * Nanos.SECOND)
        : random.nextLong();
  }

  /** A rate within the bound; often exactly at it. */
  static long clockRate(double bound, SplittableRandom random) {
    return switch (random.nextInt(4)) {
      case 0 -> NodeClock.rateOff(bound);
      case 1 -> NodeClock.rateOff(-bound);
      case 2 -> NodeClock.TRUE_RATE;
      default -> NodeClock.rateOff(bound * (2 * random.nextDouble() - 1));
    };
  }

  /** How much time passes between two faults of a kind, in maximum election timeouts. */
  private static Map<FaultKind, Double> intervalsInElections(RunId id, SplittableRandom random) {
    double share = KIND_SHARES[random.nextInt(KIND_SHARES.length)];
    Map<FaultKind, Double> intervals = new EnumMap<>(FaultKind.class);
    for (FaultKind kind : COMMON_KINDS) {
      boolean enabled = random.nextDouble() < share;
      double inElections = Math.exp(random.nextDouble() * Math.log(30));
      if (enabled && id.allowed().contains(kind)) {
        intervals.put(kind, inElections);
      }
    }
    if (random.nextInt(MEMBERSHIP_RUNS) == 0) {
      addChangesOfMembers(id, intervals, random);
    }
    if (random.nextInt(ELIGIBILITY_RUNS) == 0 && id.allowed().contains(FaultKind.INELIGIBLE)) {
      intervals.put(FaultKind.INELIGIBLE, 0.3 + 3 * random.nextDouble());
    }
    if (random.nextInt(STALLED_LEADER_RUNS) == 0
        && id.allowed().contains(FaultKind.STALLED_LEADER)) {
      intervals.put(FaultKind.STALLED_LEADER, 2 + 6 * random.nextDouble());
    }
    return intervals;
  }

  /** A run that is all about members: they are asked for again before the last are in force. */
  private static void addChangesOfMembers(
      RunId id, Map<FaultKind, Double> intervals, SplittableRandom random) {
    for (FaultKind kind : EnumSet.range(FaultKind.LOSS, FaultKind.INELIGIBLE)) {
      double inElections = 1 + 5 * random.nextDouble();
      if (FaultKind.OF_MEMBERS.contains(kind) && id.allowed().contains(kind)) {
        intervals.put(kind, inElections);
      }
    }
  }

  private static SimulationPlan.Faults faults(
      Map<FaultKind, Double> intervals, ClusterPlan cluster, SplittableRandom random) {
    Map<FaultKind, Long> inNanos = new EnumMap<>(FaultKind.class);
    intervals.forEach((kind, inElections) ->
        inNanos.put(kind, (long) (inElections * cluster.maxElectionNanos())));
    long chaos = (10 + random.nextInt(40)) * cluster.maxElectionNanos();
    return new SimulationPlan.Faults(inNanos, chaos);
  }

  /**
   * Draws the settings of all nodes. In most runs they are alike, but for the promise now and then;
   * in others each node has its own, as in a cluster whose owner changes them member by member.
   */
  static final class SettingsMaker {

    private static final long[] HEARTBEATS_MILLIS = {10, 20, 50, 50, 50, 100};
    private static final int[] HEARTBEATS_IN_MIN_ELECTION = {3, 3, 4, 6};
    private static final double[] DRIFTS = {0, 0.02, 0.1, 0.1};

    private static final int UNLIKE_RUNS = 4;

    private final int voters;

    /**
     * False if members change. A leader knows only its own minimum quorum, so it could leave too
     * few voters for the only member that may lead next.
     */
    private final boolean unlikeQuorums;

    SettingsMaker(int voters, boolean changesMembers) {
      this.voters = voters;
      this.unlikeQuorums = !changesMembers;
    }

    SettingsPlan make(int size, boolean changed, SplittableRandom random) {
      List<MachineSettings> alike = alike(size, random);
      boolean unlike = random.nextInt(UNLIKE_RUNS) == 0;
      List<MachineSettings> atFirst = unlike ? others(alike, random.split()) : alike;
      return new SettingsPlan(atFirst, changed ? others(alike, random.split()) : atFirst);
    }

    private List<MachineSettings> alike(int size, SplittableRandom random) {
      long heartbeat =
          HEARTBEATS_MILLIS[random.nextInt(HEARTBEATS_MILLIS.length)] * Nanos.MILLISECOND;
      long minElection =
          heartbeat * HEARTBEATS_IN_MIN_ELECTION[random.nextInt(HEARTBEATS_IN_MIN_ELECTION.length)];
      long maxElection = minElection + (long) (minElection * (0.5 + random.nextDouble() * 1.5));
      double drift = DRIFTS[random.nextInt(DRIFTS.length)];
      int minimumQuorum = random.nextInt(4) == 0 ? 1 + random.nextInt(voters) : 1;
      Activation activation =
          random.nextInt(8) == 0 ? Activation.WHEN_ELECTED : Activation.WHEN_EXCLUSIVE;
      boolean samePromise = random.nextInt(4) != 0;
      List<MachineSettings> settings = new ArrayList<>();
      for (int index = 0; index < size; index++) {
        long promise = samePromise ? minElection : promise(heartbeat, minElection, random.split());
        settings.add(
            TestSettings.fixed(
                new Timing(heartbeat, minElection, maxElection, 10 * maxElection, 0),
                promise,
                drift,
                minimumQuorum,
                activation));
      }
      return settings;
    }

    /** At most the shortest election timeout, and a lease that outlasts two heartbeats. */
    private static long promise(long heartbeat, long minElection, SplittableRandom random) {
      long least = Math.min(minElection, heartbeat * 3);
      return least + random.nextLong(minElection - least + 1);
    }

    private List<MachineSettings> others(List<MachineSettings> usual, SplittableRandom random) {
      List<MachineSettings> others = new ArrayList<>();
      for (MachineSettings each : usual) {
        others.add(other(each, random.split()));
      }
      return others;
    }

    /** A node must outlast the heartbeats of any leader, so none is slower or less patient. */
    private MachineSettings other(MachineSettings usual, SplittableRandom random) {
      long heartbeat = (long) (usual.timing().heartbeatNanos() * (0.5 + random.nextDouble() / 2));
      long minElection = (long) (usual.timing().minElectionNanos() * (1 + random.nextDouble()));
      long maxElection = (long) (minElection * (1.5 + random.nextDouble()));
      int minimumQuorum =
          random.nextInt(3) == 0 && unlikeQuorums
              ? 1 + random.nextInt(voters)
              : usual.minimumQuorum();
      return TestSettings.fixed(
          new Timing(heartbeat, minElection, maxElection, 10 * maxElection, 0),
          promise(heartbeat, minElection, random.split()),
          DRIFTS[random.nextInt(DRIFTS.length)],
          minimumQuorum,
          random.nextInt(3) == 0 ? Activation.WHEN_ELECTED : usual.activation());
    }
  }
}
