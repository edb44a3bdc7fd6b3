/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Nanos;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.checks.Run;
import io.github.election4j.simulation.checks.Services;
import io.github.election4j.simulation.checks.Stretches;
import io.github.election4j.simulation.messages.Campaigns.RunResult;
import io.github.election4j.wire.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * One run from its plan to its end: a time of faults, then none and a leader must be agreed on,
 * then another node gets into trouble and returns, then the leader ends, then a disk is lost. Where
 * eligibility changes, one node alone is eligible after the faults and at the end.
 */
public final class SimulatedRun implements Run {

  /** Within so many maximum election timeouts after the faults a leader is agreed on. */
  static final int LEADER_WITHIN = 40;

  /**
   * An election costs at most so many requests for each pair of nodes, where timings are usual. The
   * most that 341,000 elections needed, in 181 simulated hours, was 39.
   */
  static final int MESSAGES_PER_PAIR = 60;

  /** One node alone may ask so many times in a maximum election timeout of another one. */
  private static final int MESSAGES_PER_HEARTBEAT = 4;

  /** Members are in force within this many maximum election timeouts. */
  private static final int MEMBERS_WITHIN = 100;

  private static final int SETTLING = 7;

  /** Each bound on a time grows by this many election timeouts at the ceiling. */
  private static final int STRETCHED_ELECTIONS = 8;

  private final SimulationPlan plan;
  private final FaultyCluster cluster;
  private final FaultInjector injector;
  private final SplittableRandom random;
  private RunResult.Worst worst = new RunResult.Worst(0, 0);

  public SimulatedRun(RunId id) {
    this(PlanMaker.make(id));
  }

  SimulatedRun(SimulationPlan plan) {
    this.plan = plan;
    SplittableRandom root = new SplittableRandom(plan.id().seed());
    cluster = new FaultyCluster(plan, root.split());
    injector = new FaultInjector(cluster, root.split());
    random = root.split();
  }

  /** Returns a run whose members have service addresses. */
  public static SimulatedRun withServices(long seed) {
    SimulatedRun run = new SimulatedRun(RunId.of(seed));
    run.cluster.addServices();
    return run;
  }

  public Services services() {
    return cluster.services().orElseThrow();
  }

  SimulationPlan plan() {
    return plan;
  }

  @Override
  public Timeline timeline() {
    return cluster.timeline();
  }

  Set<FaultKind> faults() {
    return injector.happened();
  }

  Stretches stretches() {
    return cluster.stretches();
  }

  Trace trace() {
    return cluster.world().trace();
  }

  List<String> lastLines(int count) {
    return cluster.world().trace().lines(cluster.world().roster(), count);
  }

  @Override
  public void run() {
    complete();
  }

  /** Runs to the end. The result most probably differs between runs that differ. */
  public long runForDigest() {
    return complete().digest();
  }

  RunResult complete() {
    injector.beforeFirstStart();
    cluster.startAll();
    injector.start();
    timeline().runUntil(plan.faults().chaosNanos());
    injector.stop();
    cluster.heal();
    boolean eligibility = plan.faults().meanIntervals().containsKey(FaultKind.INELIGIBLE);
    if (eligibility) {
      new SoleEligible(cluster, random.split(), leaderPatienceNanos()).afterFaults();
    }
    awaitLeader();
    cluster.services().ifPresent(Services::awaitLearned);
    settle();
    if (plan.changesMembers()) {
      awaitMembers();
    }
    awaitPreferredLeader();
    ifHeartbeatsSuffice(() -> new QuietTime(cluster).pass());
    awaitConfiguredTimes();
    ifHeartbeatsSuffice(new TroubledNode(cluster, random.split())::run);
    failOver();
    awaitPreferredLeader();
    // A voter that still writes the new leader's configuration would be a second node in trouble.
    settle();
    ifHeartbeatsSuffice(new TroubledNode(cluster, random.split())::loseDisk);
    if (plan.changesMembers() && cluster.gone() != 0) {
      addWipedNodesAgain();
    }
    if (eligibility) {
      settle();
      awaitPreferredLeader();
      new SoleEligible(cluster, random.split(), leaderPatienceNanos()).afterCalm();
    }
    cluster.services().ifPresent(Services::awaitLearned);
    return new RunResult(
        timeline().now(),
        timeline().happened(),
        cluster.messenger().calls(),
        cluster.checker().elections(),
        worst,
        cluster.world().trace().digest());
  }

  /** What is still on its way may cost the first leader its tenure. */
  private void settle() {
    cluster.pass(SETTLING * plan.cluster().maxElectionNanos());
    awaitLeader();
  }

  /** What stretched times may add to a wait; 0 if all times are fixed. */
  private long stretchNanos() {
    SettingsPlan settings = plan.cluster().settings();
    return STRETCHED_ELECTIONS * (settings.ceilingElectionNanos() - settings.maxElectionNanos());
  }

  /** A slow disk is no calm: the write that shortens the stored promise is a near miss itself. */
  private void awaitConfiguredTimes() {
    if (plan.hardware().meanWriteNanos() > plan.cluster().heartbeatNanos() / 2) {
      return;
    }
    // Two periods on a slow clock, and the second after which an idle driver notices.
    long patience = 3 * cluster.delayPeriod().toNanos() + 2 * Nanos.SECOND;
    if (!cluster.comesTrue(() -> stretchedMembers().isEmpty(), patience)) {
      throw new Violation(
          Invariant.TIMES_SHRINK,
          "%s have stretched times: %s".formatted(stretchedMembers(), cluster.inWords()));
    }
  }

  /**
   * Runs a check that expects a healthy leader, unless a voter's election timeout can end between
   * two of the leader's heartbeats (design, section 7 rule 6, Refusals). That takes a voter with
   * the fixed timeouts of {@code LOCAL}, a leader with the default timeouts, and clocks at opposite
   * ends of the drift.
   */
  private void ifHeartbeatsSuffice(Runnable check) {
    SimulatedNode leader = cluster.agreedLeader().orElseThrow();
    double gapNanos =
        inTrueTime(leader, leader.heartbeatNanos()) + plan.hardware().delay().spreadNanos();
    Configuration configuration = leader.view().cluster().configuration();
    if (cluster.nodes().stream()
        .filter(node -> node.isRunning() && configuration.isVoter(node.id()))
        .allMatch(voter -> inTrueTime(voter, minElectionNanos(voter)) > gapNanos)) {
      check.run();
    }
  }

  private static long minElectionNanos(SimulatedNode node) {
    MachineSettings settings = node.settings();
    return settings.stretched(
        settings.timing().minElectionNanos(), node.process().promiseInForceNanos());
  }

  private static double inTrueTime(SimulatedNode node, long nanos) {
    return (double) nanos * NodeClock.TRUE_RATE / node.clock().rate();
  }

  /** A follower takes the times of its leader, whose configured ones may be longer than its own. */
  private List<String> stretchedMembers() {
    SimulatedNode leader = cluster.awaitLeader("while times shrank", 0);
    long leaders = leader.settings().promiseNanos();
    return cluster.nodes().stream()
        .filter(node -> cluster.isExpected(node, leader.view()))
        .filter(node ->
            node.process().promiseInForceNanos()
                > Math.max(leaders, node.settings().promiseNanos()))
        .map(SimulatedNode::id)
        .toList();
  }

  /** Where leaders yield, the member of the highest priority leads when all have been well. */
  private void awaitPreferredLeader() {
    // The hand-over waits for a job, at most until the machine's own deadline.
    long handOverNanos =
        cluster.nodes().stream()
            .mapToLong(node -> node.settings().timing().handOverNanos())
            .max()
            .orElseThrow();
    long patience =
        LEADER_WITHIN * plan.cluster().maxElectionNanos() + stretchNanos() + handOverNanos;
    boolean yields = cluster.nodes().getFirst().settings().timing().yieldNanos() > 0;
    if (yields && !cluster.comesTrue(this::isPreferredLeading, patience)) {
      throw new Violation(
          Invariant.LEADER_IN_TIME,
          "leadership did not return to the preferred member: " + cluster.inWords());
    }
  }

  private boolean isPreferredLeading() {
    Optional<SimulatedNode> leader = cluster.agreedLeader();
    if (leader.isEmpty()) {
      return false;
    }
    Configuration configuration = leader.get().view().cluster().configuration();
    int priority = configuration.member(leader.get().id()).orElseThrow().priority();
    return cluster.nodes().stream()
        .filter(node -> !node.isGone() && configuration.isVoter(node.id()))
        .allMatch(node -> configuration.member(node.id()).orElseThrow().priority() <= priority);
  }

  /** The procedure for a lost disk: remove the member, then add it under the same id. */
  private void addWipedNodesAgain() {
    awaitMembers();
    cluster.readmitRemoved();
    awaitMembers();
    settle();
    failOver();
  }

  /** Everybody is asked for, and must be in force, and stay so. */
  private void awaitMembers() {
    List<Member> wanted = cluster.eligible();
    long voters = wanted.stream().filter(Member::voter).count();
    if (voters < plan.cluster().settings().largestMinimumQuorum()
        || wanted.stream().noneMatch(member -> member.voter() && member.priority() > 0)) {
      return;
    }
    long unit = plan.cluster().maxElectionNanos();
    long end = timeline().now() + MEMBERS_WITHIN * unit + stretchNanos();
    boolean before = false;
    while (!before || !isInForce(wanted)) {
      before = isInForce(wanted);
      if (timeline().now() > end) {
        throw new Violation(
            Invariant.MEMBERS_IN_TIME,
            "%s are not in force after %d maximum election timeouts: %s"
                .formatted(wanted, MEMBERS_WITHIN, cluster.inWords()));
      }
      cluster.agreedLeader().ifPresent(leader -> leader.deliver(new Input.MembersProposed(wanted)));
      cluster.pass(2 * unit);
    }
    awaitLeader();
  }

  private boolean isInForce(List<Member> wanted) {
    return cluster
        .agreedLeader()
        .map(leader -> Configurations.of(leader.view().cluster().configuration()))
        .filter(members -> Set.copyOf(members).equals(Set.copyOf(wanted)))
        .isPresent();
  }

  private void failOver() {
    cluster.agreedLeader().ifPresent(SimulatedNode::crash);
    long calls = awaitLeader();
    int pairs = Math.max(1, plan.cluster().size() * (plan.cluster().size() - 1));
    long heartbeats = plan.cluster().maxElectionNanos() / plan.cluster().heartbeatNanos();
    if (calls > Math.max(MESSAGES_PER_PAIR, MESSAGES_PER_HEARTBEAT * heartbeats) * pairs) {
      throw new Violation(
          Invariant.BOUNDED_MESSAGES,
          "%d pre-vote and vote requests among %d nodes".formatted(calls, plan.cluster().size()));
    }
    worst = worst.or(new RunResult.Worst(0, calls / (double) pairs));
  }

  /** A write may take as long as a lease in the mean. An election then needs several attempts. */
  private long leaderPatienceNanos() {
    long unit = Math.max(plan.cluster().maxElectionNanos(), 4 * plan.hardware().meanWriteNanos());
    return LEADER_WITHIN * unit + stretchNanos();
  }

  /** How many pre-vote and vote requests were sent until a leader was agreed on. */
  private long awaitLeader() {
    long unit = plan.cluster().maxElectionNanos();
    long begin = timeline().now();
    long callsBefore = cluster.messenger().electionCalls();
    cluster.awaitLeader("when faults had stopped", leaderPatienceNanos());
    worst = worst.or(new RunResult.Worst((timeline().now() - begin) / (double) unit, 0));
    return cluster.messenger().electionCalls() - callsBefore;
  }

  /**
   * Checks {@link Invariant#QUIET_WHEN_WELL}: all members are well and have a leader, and nothing
   * goes wrong for a while. It leads on, nobody else does anything but answer, and what it sends
   * follows from its heartbeat interval alone.
   */
  static final class QuietTime {

    /** For how many maximum election timeouts nothing goes wrong. */
    private static final int ELECTIONS = 15;

    /** A clock within any drift that is simulated runs less than twice too fast. */
    private static final int FASTEST = 2;

    private final FaultyCluster cluster;
    private final SimulatedNode leader;
    private final long term;
    private final List<Before> members = new ArrayList<>();

    private record Before(SimulatedNode node, Role role, long electionCalls) {}

    QuietTime(FaultyCluster cluster) {
      this.cluster = cluster;
      this.leader = cluster.agreedLeader().orElseThrow();
      this.term = leader.view().term();
      Configuration configuration = leader.view().cluster().configuration();
      for (SimulatedNode node : cluster.nodes()) {
        if (configuration.names(node.id()) && !node.isGone()) {
          Role role = node.view().role();
          members.add(new Before(node, role, cluster.messenger().electionCallsOf(node.index())));
        }
      }
    }

    void pass() {
      Timeline timeline = cluster.timeline();
      long nanos = ELECTIONS * cluster.plan().cluster().maxElectionNanos();
      long end = timeline.now() + nanos;
      long callsBefore = cluster.messenger().callsOf(leader.index());
      // A member asks a peer once when the transport has reconnected to it, up to 400 ms after a
      // fault.
      long reconnected = timeline.now() + 500 * Nanos.MILLISECOND;
      while (timeline.now() < end) {
        boolean reconnects = timeline.now() < reconnected;
        cluster.pass(cluster.plan().cluster().heartbeatNanos());
        if (reconnects) {
          members.replaceAll(old ->
              new Before(
                  old.node(), old.role(), cluster.messenger().electionCallsOf(old.node().index())));
        }
        requireQuiet();
      }
      long calls = cluster.messenger().callsOf(leader.index()) - callsBefore;
      long heartbeats = FASTEST * nanos / leader.settings().timing().heartbeatNanos() + 2;
      if (calls > heartbeats * (cluster.nodes().size() - 1)) {
        throw broken("%d heartbeats are enough; the leader sent %d".formatted(heartbeats, calls));
      }
    }

    private void requireQuiet() {
      for (Before member : members) {
        SimulatedNode node = member.node();
        if (!node.isRunning() || node.view().role() != member.role()) {
          throw broken("%s was %s".formatted(node.id(), member.role()));
        }
        if (node.view().term() != term) {
          throw broken("%s led term %d".formatted(leader.id(), term));
        }
        if (cluster.messenger().electionCallsOf(node.index()) != member.electionCalls()) {
          throw broken("%s asks for votes, or whether it would get them".formatted(node.id()));
        }
      }
    }

    private Violation broken(String found) {
      return new Violation(Invariant.QUIET_WHEN_WELL, found + "; " + cluster.inWords());
    }
  }
}
