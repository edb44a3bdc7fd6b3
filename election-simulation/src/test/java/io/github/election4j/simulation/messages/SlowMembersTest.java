/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.Member;
import io.github.election4j.core.driver.timeouts.DelayTracker;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.core.testkit.Timeline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clusters with the default settings and periods, whose members have lasting or recurring delays of
 * their own (design, section 7, Stretching). {@code -Dslow.seeds} runs more seeds.
 */
@DisplayName("A cluster with slow members and the default timeouts")
class SlowMembersTest {

  private static final long CEILING_NANOS = Election.builder().stretchUpTo().toNanos();
  private static final MachineSettings SETTINGS =
      TestSettings.machine(Election.builder().settings()).stretchingUpTo(CEILING_NANOS);

  /** The preset that stretches over the widest range. */
  private static final MachineSettings LOCAL =
      TestSettings.machine(TestSettings.LOCAL).stretchingUpTo(CEILING_NANOS);

  /** What the lease at the ceiling tolerates, for a round trip and an fsync together. */
  private static final long MAX_DELAY_NANOS = 1_100 * MILLISECOND;

  private static final long PATIENCE_NANOS = 30 * SECOND;

  private static final class DefaultCluster extends Cluster implements Watch {
    private final SplittableRandom random;

    DefaultCluster(int size, long seed) {
      this(SettingsPlan.alike(size, SETTINGS), seed);
    }

    DefaultCluster(SettingsPlan settings, long seed) {
      super(plan(settings, seed), new SplittableRandom(seed), true, new Timeline());
      random = new SplittableRandom(~seed);
    }

    private static SimulationPlan plan(SettingsPlan settings, long seed) {
      int size = settings.atFirst().size();
      List<Member> members =
          IntStream.range(0, size)
              .mapToObj(index -> Member.of("n" + index, index + ":7400"))
              .toList();
      long rpcNanos = settings.atFirst().getFirst().timing().minElectionNanos();
      ClusterPlan cluster = new ClusterPlan(members, size, settings, rpcNanos);
      // Messages keep their order, as over TCP.
      return SimulationPlan.calm(seed, cluster, new SimulationPlan.Delay(300_000, 1), MILLISECOND);
    }

    @Override
    public Watch watch() {
      return this;
    }

    @Override
    boolean runsJobs() {
      return false;
    }

    @Override
    public Duration delayPeriod() {
      return DelayTracker.DEFAULT_PERIOD;
    }

    /** Starts all members, and returns their leader. */
    SimulatedNode start() {
      startAll();
      pass(20 * SECOND);
      return leader();
    }

    SimulatedNode leader() {
      return awaitLeader("with slow members", PATIENCE_NANOS);
    }

    /** Returns the leader, which must keep its term for a while. */
    SimulatedNode steadyLeader() {
      pass(PATIENCE_NANOS);
      SimulatedNode leader = awaitLeader("after the times have stretched", 0);
      long term = leader.view().term();
      pass(PATIENCE_NANOS);
      assertEquals(term, awaitLeader("later", 0).view().term());
      return leader;
    }

    SimulatedNode anyOtherThan(SimulatedNode node) {
      List<SimulatedNode> others =
          nodes().stream().filter(other -> !other.equals(node) && other.isRunning()).toList();
      return others.get(random.nextInt(others.size()));
    }

    void setRoundTrip(SimulatedNode node, long nanos) {
      for (SimulatedNode other : nodes()) {
        network().link(node.index(), other.index()).slow(nanos / 2);
        network().link(other.index(), node.index()).slow(nanos / 2);
      }
    }

    void transfer(SimulatedNode from, SimulatedNode to) {
      from.deliver(new Input.ResignRequested(Optional.of(to.id())));
      assertTrue(comesTrue(() -> isActive(to), PATIENCE_NANOS), this::inWords);
    }

    boolean isStretched(SimulatedNode node) {
      return node.process().promiseInForceNanos() > SETTINGS.promiseNanos();
    }
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("slow.seeds", 8));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @DisplayName(
      "After the leader crashes, a cluster with slow links and disks elects a stable leader"
          + " within eight terms")
  void elects(long seed) {
    assertElects(SETTINGS, seed);
    assertElects(LOCAL, seed);
  }

  @ParameterizedTest
  @ValueSource(longs = {144501401, 144502315, 144504553})
  @DisplayName("A leader with a distant quorum keeps its lease when the promise shrinks again")
  void shrinksWithDistantQuorum(long seed) {
    elects(seed);
  }

  private static void assertElects(MachineSettings settings, long seed) {
    DefaultCluster cluster =
        new DefaultCluster(SettingsPlan.alike(seed % 3 == 0 ? 5 : 3, settings), seed);
    SimulatedNode first = cluster.start();
    for (SimulatedNode node : cluster.nodes()) {
      long delay = cluster.random.nextLong(MAX_DELAY_NANOS);
      long ofDisk = List.of(0L, delay / 2, delay).get(cluster.random.nextInt(3));
      if (!node.equals(first) && cluster.random.nextInt(3) > 0) {
        node.slowDownDisk(ofDisk);
        cluster.setRoundTrip(node, delay - ofDisk);
      }
    }
    cluster.pass(10 * SECOND);
    SimulatedNode crashed = cluster.leader();
    long term = crashed.view().term();

    crashed.crash();

    long used = cluster.steadyLeader().view().term() - term;
    assertTrue(used <= 8, used + " terms");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @DisplayName(
      "A single high-latency follower does not make the leader lengthen its timeouts, and can"
          + " still be elected in a single term")
  void distantMember(long seed) {
    DefaultCluster cluster = new DefaultCluster(3, seed);
    SimulatedNode first = cluster.start();
    SimulatedNode distant = cluster.anyOtherThan(first);
    cluster.setRoundTrip(distant, cluster.random.nextLong(80 * MILLISECOND, 400 * MILLISECOND));
    long term = first.view().term();

    assertEquals(first, cluster.steadyLeader());
    assertEquals(SETTINGS.promiseNanos(), first.process().promiseInForceNanos());
    cluster.transfer(first, distant);

    assertEquals(distant, cluster.steadyLeader());
    assertEquals(term + 1, distant.view().term());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @DisplayName(
      "A hand-over prefers a low-latency member to a high-latency member, and the new leader does"
          + " not lengthen its timeouts")
  void nearSuccessor(long seed) {
    DefaultCluster cluster = new DefaultCluster(3, seed);
    SimulatedNode first = cluster.start();
    SimulatedNode distant = cluster.anyOtherThan(first);
    cluster.setRoundTrip(distant, cluster.random.nextLong(250 * MILLISECOND, 800 * MILLISECOND));
    cluster.pass(5 * SECOND);

    first.deliver(new Input.ResignRequested(Optional.empty()));
    cluster.pass(2 * SECOND);

    assertNotEquals(distant, cluster.leader());
    assertFalse(cluster.isStretched(cluster.leader()));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @DisplayName(
      "A follower that was briefly partitioned does not lengthen its timeouts after being elected"
          + " leader")
  void followerCutOff(long seed) {
    DefaultCluster cluster = new DefaultCluster(3, seed);
    SimulatedNode first = cluster.start();
    SimulatedNode follower = cluster.anyOtherThan(first);

    cluster.network().isolate(follower.index());
    cluster.pass(cluster.random.nextLong(400 * MILLISECOND, 4_000 * MILLISECOND));
    cluster.network().reconnect(follower.index());
    cluster.pass(5 * SECOND);
    cluster.transfer(first, follower);

    assertFalse(cluster.isStretched(follower));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("thorough")
  @DisplayName(
      "Repeated short pauses of the current leader cause at most two failovers, even if a leader"
          + " crashes in between")
  void lossesTeachAll(long seed) {
    DefaultCluster cluster = new DefaultCluster(5, seed);
    long term = cluster.start().view().term();

    for (int pause = 0; pause < 8; pause++) {
      if (pause == 2) {
        cluster.leader().crash();
      }
      cluster.pass(15 * SECOND);
      cluster.leader().pause(cluster.random.nextLong(600 * MILLISECOND, 900 * MILLISECOND));
      cluster.pass(SECOND);
    }

    long lost = cluster.leader().view().term() - term - 1;
    assertTrue(lost <= 2, lost + " lost, besides that of the crash");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @DisplayName(
      "Timeouts that grew because of a single delay return to normal after about 30 s, or when"
          + " the leader hands over")
  void singleNearMiss(long seed) {
    DefaultCluster cluster = new DefaultCluster(3, seed);
    SimulatedNode first = cluster.start();
    long term = first.view().term();

    cluster.setRoundTrip(first, 500 * MILLISECOND);
    assertTrue(cluster.comesTrue(() -> cluster.isStretched(first), 3 * SECOND));
    cluster.network().heal();
    cluster.pass(5 * SECOND);
    if (seed % 2 == 0) {
      cluster.transfer(first, cluster.anyOtherThan(first));
    } else {
      cluster.pass(27 * SECOND);
      assertEquals(term, first.view().term());
    }

    assertEquals(SETTINGS.promiseNanos(), cluster.leader().process().promiseInForceNanos());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("thorough")
  @DisplayName(
      "Timeouts that grew after a leader lost its lease return to normal, even if the leader"
          + " keeps changing")
  void shrinksWhileLeadersChange(long seed) {
    DefaultCluster cluster = new DefaultCluster(3, seed);
    cluster.start().pause(1_200 * MILLISECOND);
    cluster.pass(5 * SECOND);
    assertTrue(cluster.isStretched(cluster.leader()));

    for (int change = 0; change < 40; change++) {
      cluster.transfer(cluster.leader(), cluster.anyOtherThan(cluster.leader()));
      cluster.pass(20 * SECOND);
    }

    assertEquals(List.of(), cluster.nodes().stream().filter(cluster::isStretched).toList());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @DisplayName(
      "Each time a leader steps down without releasing its lease, the lease duration grows"
          + " slightly instead of doubling")
  void stepDownsDoNotDouble(long seed) {
    DefaultCluster cluster = new DefaultCluster(SettingsPlan.alike(3, LOCAL), seed);
    cluster.start();

    for (int change = 0; change < 3; change++) {
      SimulatedNode leader = cluster.leader();
      cluster.nodes().forEach(node -> node.setEligible(node.equals(leader)));
      cluster.pass(SECOND);
      leader.deliver(new Input.ResignRequested(Optional.empty()));
      cluster.pass(50 * MILLISECOND);
      cluster.nodes().forEach(node -> node.setEligible(true));
      cluster.pass(19 * SECOND);
    }

    long promise = cluster.leader().process().promiseInForceNanos();
    assertTrue(promise <= LOCAL.promiseNanos() + 3 * 300 * MILLISECOND, promise + " ns");
  }

  @ParameterizedTest
  @ValueSource(ints = {35, 45, 90})
  @DisplayName("If the leader pauses every 35 to 90 s, at most two failovers occur")
  void rarePauses(int periodSeconds) {
    DefaultCluster cluster = new DefaultCluster(5, 2);
    long term = cluster.start().view().term();

    for (int pause = 0; pause < 6; pause++) {
      cluster.leader().pause(1_200 * MILLISECOND);
      cluster.pass(periodSeconds * SECOND);
    }

    long lost = cluster.leader().view().term() - term;
    assertTrue(lost <= 2, lost + " lost");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @DisplayName(
      "After a leader's pause has caused a failover, shorter pauses in the next 40 s do not cause"
          + " another failover")
  void shorterPauseInBetween(long seed) {
    DefaultCluster cluster = new DefaultCluster(3, seed);
    long term = cluster.start().view().term();

    for (long millis : List.of(1_200L, 900L, 1_180L)) {
      cluster.leader().pause(millis * MILLISECOND);
      cluster.pass(20 * SECOND);
    }

    assertEquals(term + 1, cluster.leader().view().term());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @DisplayName(
      "With the default timeouts, a leader keeps leading despite a 600 ms pause that follows a"
          + " long period without delays")
  void toleratesAPause(long seed) {
    DefaultCluster cluster = new DefaultCluster(3, seed);
    SimulatedNode leader = cluster.start();
    long term = leader.view().term();
    cluster.pass(60 * SECOND + cluster.random.nextLong(SECOND));

    leader.pause(600 * MILLISECOND);

    assertEquals(term, cluster.steadyLeader().view().term());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @DisplayName(
      "A member with the default timing can lead members with the timing LOCAL, although their"
          + " fixed timeouts rule out a longer lease")
  void leadsMembersWithFixedTimes(long seed) {
    MachineSettings fixed = TestSettings.machine(TestSettings.LOCAL);
    List<MachineSettings> mixed = List.of(fixed, fixed, SETTINGS);
    DefaultCluster cluster = new DefaultCluster(new SettingsPlan(mixed, mixed), seed);
    SimulatedNode first = cluster.start();
    SimulatedNode stretching = cluster.nodes().getLast();

    if (!first.equals(stretching)) {
      cluster.transfer(first, stretching);
    }

    assertEquals(stretching, cluster.steadyLeader());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @DisplayName(
      "In a cluster without a leader, a member that becomes eligible is elected without"
          + " waiting for an election timeout")
  void becomesEligible(long seed) {
    DefaultCluster cluster = new DefaultCluster(seed % 2 == 0 ? 1 : 3, seed);
    cluster.start();
    cluster.nodes().forEach(node -> node.setEligible(false));
    cluster.pass(10 * SECOND + cluster.random.nextLong(SECOND));

    cluster.nodes().getLast().setEligible(true);

    assertEquals(
        cluster.nodes().getLast(),
        cluster.awaitLeader("after the change", SETTINGS.timing().minElectionNanos() / 2));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @DisplayName(
      "A new cluster elects a leader without waiting for an election timeout, even if the"
          + " preferred initial member is ineligible")
  void firstElectionWithoutTheHighest(long seed) {
    DefaultCluster cluster = new DefaultCluster(3, seed);
    cluster.nodes().getLast().setEligible(false);
    cluster.startAll();

    assertNotEquals(
        cluster.nodes().getLast(),
        cluster.awaitLeader("at the start", SETTINGS.timing().minElectionNanos() / 2));
  }
}
