/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.Recovery;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.VoteRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** Lets faults happen at random times, each kind by a generator of its own, until it is stopped. */
final class FaultInjector {

  private final FaultyCluster cluster;
  private final Map<FaultKind, SplittableRandom> randoms = new EnumMap<>(FaultKind.class);
  private final List<Runnable> underWay = new ArrayList<>();
  private final Set<FaultKind> happened = EnumSet.noneOf(FaultKind.class);
  private boolean stopped;

  FaultInjector(FaultyCluster cluster, SplittableRandom root) {
    this.cluster = cluster;
    for (FaultKind kind : FaultKind.values()) {
      randoms.put(kind, root.split());
    }
  }

  Set<FaultKind> happened() {
    return happened;
  }

  /** Lets some nodes be ineligible from their first start. */
  void beforeFirstStart() {
    if (cluster.plan().faults().meanIntervals().containsKey(FaultKind.INELIGIBLE)) {
      int count = randoms.get(FaultKind.INELIGIBLE).nextInt(2 * cluster.nodes().size());
      for (int i = 0; i < count; i++) {
        begin(FaultKind.INELIGIBLE);
      }
    }
  }

  void start() {
    cluster.plan().faults().meanIntervals().forEach(this::planNext);
  }

  /** Ends all faults that are under way, and lets no more happen. */
  void stop() {
    stopped = true;
    underWay.forEach(Runnable::run);
    underWay.clear();
  }

  private void planNext(FaultKind kind, long meanInterval) {
    SplittableRandom random = randoms.get(kind);
    long wait = (long) (-Math.log(1 - random.nextDouble()) * meanInterval);
    cluster.timeline().after(wait, () -> strike(kind, meanInterval));
  }

  private void strike(FaultKind kind, long meanInterval) {
    if (stopped) {
      return;
    }
    begin(kind);
    planNext(kind, meanInterval);
  }

  private void begin(FaultKind kind) {
    SplittableRandom random = randoms.get(kind).split();
    Runnable healing = strike(kind, random);
    underWay.add(healing);
    // A stalled leader needs time for the promises of the followers that are cut off to expire.
    long nanos =
        kind == FaultKind.STALLED_LEADER
            ? 6 * cluster.plan().cluster().maxElectionNanos()
            : duration(random);
    cluster.timeline().after(nanos, () -> heal(healing));
  }

  private void heal(Runnable healing) {
    if (underWay.remove(healing)) {
      healing.run();
    }
  }

  /** Anything from a few per cent of an election timeout to several of them. */
  private long duration(SplittableRandom random) {
    double inElections = 0.03 * Math.exp(random.nextDouble() * Math.log(200));
    return (long) (inElections * cluster.plan().cluster().maxElectionNanos());
  }

  private Runnable strike(FaultKind kind, SplittableRandom random) {
    if (!canHappen(kind, random)) {
      return new NothingToEnd();
    }
    happened.add(kind);
    return switch (kind) {
      case LOSS,
          DELAY,
          DUPLICATION,
          LATE_REPEATS,
          PARTITION,
          ONE_WAY_CUT,
          PARTIAL_PARTITION,
          FLAPPING_LINK,
          CUT_OFF_LEADER ->
          new NetworkFaults(cluster, random).strike(kind);
      case MEMBERS, RIVAL_MEMBERS, GROW_OR_SHRINK, REPLACE_ALL -> {
        new MemberFaults(cluster, random).strike(kind);
        yield new NothingToEnd();
      }
      case INELIGIBLE -> new NodeFaults(cluster, random).makeIneligible();
      case STALLED_LEADER -> new StalledLeader(cluster, random).strike();
      case RECOVERY, WIPED_DISK -> new NothingToEnd();
      default -> {
        new NodeFaults(cluster, random).strike(kind, duration(random));
        yield new NothingToEnd();
      }
    };
  }

  /** Lets happen what happens only where a cluster outlives it. */
  private boolean canHappen(FaultKind kind, SplittableRandom random) {
    return switch (kind) {
      case RECOVERY -> new OfflineRecovery(cluster, random).happens();
      case WIPED_DISK -> new NodeFaults(cluster, random).wipeSomeDisk();
      default -> true;
    };
  }

  /** A new one each time, so that each fault that is under way can be told from the others. */
  private static final class NothingToEnd implements Runnable {

    @Override
    public void run() {}
  }

  /**
   * What owners ask for who change the members. A wiped node is asked for again once it has been
   * removed.
   */
  record MemberFaults(FaultyCluster cluster, SplittableRandom random) {

    void strike(FaultKind kind) {
      cluster.world().trace().add(0, Trace.Verb.SUFFERS, kind);
      cluster.readmitRemoved();
      List<SimulatedNode> leaders = leaders();
      switch (kind) {
        case MEMBERS -> propose(anybody(leaders), someMembers());
        case RIVAL_MEMBERS -> leaders.forEach(leader -> propose(leader, someMembers()));
        case GROW_OR_SHRINK ->
            newest(leaders).ifPresent(leader -> propose(leader, growOrShrink(leader)));
        case REPLACE_ALL -> newest(leaders).ifPresent(leader -> propose(leader, others(leader)));
        default -> throw new IllegalArgumentException("no change of members: " + kind);
      }
    }

    private static void propose(SimulatedNode node, List<Member> wanted) {
      node.deliver(new Input.MembersProposed(wanted));
    }

    private List<SimulatedNode> leaders() {
      return cluster.nodes().stream()
          .filter(node -> node.isRunning() && node.view().role() == Role.LEADER)
          .toList();
    }

    private static Optional<SimulatedNode> newest(List<SimulatedNode> leaders) {
      return leaders.stream().max(Comparator.comparingLong(node -> node.view().term()));
    }

    /** One that says that it leads, or anybody, who must refuse. */
    private SimulatedNode anybody(List<SimulatedNode> leaders) {
      List<SimulatedNode> among =
          leaders.isEmpty() || random.nextInt(4) == 0 ? cluster.nodes() : leaders;
      return among.get(random.nextInt(among.size()));
    }

    /** Any members; now and then so few that they must be refused. */
    private List<Member> someMembers() {
      List<Member> members = new ArrayList<>();
      for (Member member : cluster.eligible()) {
        Member wanted = random.nextInt(4) == 0 ? member.asObserver() : member;
        if (random.nextInt(8) == 0) {
          wanted = wanted.withPriority(random.nextInt(3));
        }
        if (random.nextInt(8) == 0) {
          // The simulated network delivers by id, so the member is reached at either address.
          wanted =
              new Member(wanted.id(), wanted.id() + ":7401", wanted.priority(), wanted.voter());
        }
        if (random.nextInt(4) != 0) {
          members.add(wanted);
        }
      }
      return members;
    }

    private List<Member> growOrShrink(SimulatedNode leader) {
      List<Member> all = cluster.eligible();
      boolean grown = all.stream().allMatch(member -> isNamed(leader, member));
      List<Member> candidates = all.stream().filter(MemberFaults::mayLead).toList();
      return grown && !candidates.isEmpty()
          ? List.of(candidates.get(random.nextInt(candidates.size())))
          : all;
    }

    /** All who are no members yet; everybody, if none of them may lead. */
    private List<Member> others(SimulatedNode leader) {
      List<Member> others =
          cluster.eligible().stream().filter(member -> !isNamed(leader, member)).toList();
      return others.stream().anyMatch(MemberFaults::mayLead) ? others : cluster.eligible();
    }

    private static boolean isNamed(SimulatedNode leader, Member member) {
      return leader.view().cluster().configuration().names(member.id());
    }

    private static boolean mayLead(Member member) {
      return member.voter() && member.priority() > 0;
    }
  }

  /**
   * Some nodes are lost for good, and the owner goes on with the others, offline (design, section
   * 5). What they had sent before is still under way. Those that are lost may live on for a while,
   * reached by nobody, for no longer than the owner was asked to wait. A few of them may even come
   * back, if they are no quorum of the old members.
   */
  record OfflineRecovery(FaultyCluster cluster, SplittableRandom random) {

    private static final int ERA_BITS = 40;

    /** Recovers the cluster once; false if it was, or if too few would survive. */
    boolean happens() {
      List<SimulatedNode> survivors = new ArrayList<>();
      List<SimulatedNode> lost = new ArrayList<>();
      for (SimulatedNode node : cluster.nodes()) {
        boolean survives = random.nextBoolean() && isMember(node) && era(node) == latestEra();
        (survives ? survivors : lost).add(node);
      }
      List<Member> members = survivors.stream().map(cluster::member).toList();
      boolean recoveredBefore = cluster.nodes().stream().anyMatch(SimulatedNode::isLost);
      if (recoveredBefore || lost.isEmpty() || !canLead(members)) {
        return false;
      }
      lost.forEach(this::lose);
      survivors.forEach(SimulatedNode::crash);
      survivors.forEach(survivor -> recover(survivor, members));
      if (!cluster.plan().changesMembers()) {
        returnSome(lost);
      }
      return true;
    }

    /** It has a disk that holds its vote and its members. */
    private static boolean isMember(SimulatedNode node) {
      return !node.store().wasWiped()
          && node.store()
              .load()
              .filter(record -> !record.configuration().equals(Configuration.NONE))
              .isPresent();
    }

    /** Who was left out of the recovery before this one is of an older era: it joins anew. */
    private long latestEra() {
      return cluster.nodes().stream().mapToLong(OfflineRecovery::era).max().orElseThrow();
    }

    private static long era(SimulatedNode node) {
      return node.store().load().map(record -> record.ballot().term() >> ERA_BITS).orElse(0L);
    }

    private boolean canLead(List<Member> members) {
      long voters = members.stream().filter(Member::voter).count();
      return members.stream().anyMatch(member -> member.voter() && member.priority() > 0)
          && voters >= cluster.plan().cluster().settings().largestMinimumQuorum();
    }

    /** It is gone before the promises to it are, on any clock within the drift. */
    private void lose(SimulatedNode node) {
      cluster.world().trace().add(node.index(), Trace.Verb.SUFFERS, FaultKind.RECOVERY);
      cluster.network().isolate(node.index());
      cluster.checker().lost(node.index());
      long promise = longestPromise();
      long livesOn = random.nextBoolean() ? 0 : random.nextLong(promise - promise / 5);
      node.lose(livesOn);
    }

    private void recover(SimulatedNode node, List<Member> members) {
      VoteRecord old = node.store().load().orElseThrow();
      VoteRecord recovered = Recovery.recovered(old, members, longestPromise());
      node.store().commit(recovered);
      cluster.checker().recovered(node.index(), recovered);
    }

    private long longestPromise() {
      return cluster.plan().cluster().settings().longestPromiseNanos();
    }

    /** Fewer than half of the founders, who are all members that there ever were. */
    private void returnSome(List<SimulatedNode> lost) {
      int most = (cluster.plan().cluster().firstConfiguration(0).quorum() - 1) / 2;
      for (SimulatedNode node : lost) {
        if (most > 0 && isMember(node) && random.nextBoolean()) {
          most--;
          long away = longestPromise() + random.nextLong(6 * longestPromise());
          cluster.timeline().after(away, () -> comesBack(node));
        }
      }
    }

    private void comesBack(SimulatedNode node) {
      cluster.network().reconnect(node.index());
      node.find();
    }
  }
}
