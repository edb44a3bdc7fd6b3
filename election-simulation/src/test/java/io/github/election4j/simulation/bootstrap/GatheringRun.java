/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bootstrap;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Nanos;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.messages.NodeProcess;
import io.github.election4j.simulation.messages.PlayedCluster;
import io.github.election4j.simulation.messages.SimulatedNode;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.VoteRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Processes that were given no list of founders find one another, each of them others than the rest
 * at first. They bootstrap one cluster and never two, whatever is lost and whoever crashes; who is
 * not of the founders joins.
 */
public final class GatheringRun extends FoundersRun {

  /** Once all find everybody there is a leader within so long, all founders following it. */
  private static final long LEADER_WITHIN = 200 * HEARTBEAT;

  private final GatheringPlan found;
  private final SplittableRandom random;

  private OptionalLong bootstrappedOrigin = OptionalLong.empty();

  public GatheringRun(GatheringPlan found) {
    this(found, new SplittableRandom(found.seed()));
  }

  private GatheringRun(GatheringPlan found, SplittableRandom random) {
    super(found.size(), 2 * Nanos.MILLISECOND, random, true);
    this.found = found;
    this.random = random;
    network().links().forEach(link -> link.loss(found.lostOfThousand() / 1000.0));
  }

  @Override
  public void run() {
    for (SimulatedNode node : nodes()) {
      timeline().at(found.startNanos().get(node.index()), () -> start(node));
    }
    for (int crash = 0; crash < found.crashes(); crash++) {
      SimulatedNode node = nodes().get(random.nextInt(found.size()));
      long since = random.nextLong(GatheringPlan.CALM - Nanos.SECOND);
      timeline().at(since, node::crash);
      timeline().at(since + random.nextLong(Nanos.SECOND), () -> start(node));
    }
    timeline().runUntil(GatheringPlan.CALM);
    network().heal();
    if (!comesTrue(this::isBootstrapped, LEADER_WITHIN)) {
      throw new Violation(Invariant.LEADER_IN_TIME, "nobody has bootstrapped a cluster: " + this);
    }
  }

  private void start(SimulatedNode node) {
    if (!node.isRunning()) {
      start(node, Configuration.NONE);
      lookAround(node, node.process(), 0);
    }
  }

  /** As the runtime does, but that it believes each look. */
  private void lookAround(SimulatedNode node, NodeProcess process, int looks) {
    if (process.hasEnded()) {
      return;
    }
    List<Integer> seen = found.picture(node.index(), looks);
    if (seen.size() >= found.expected()) {
      List<Member> all = seen.stream().map(PlayedCluster::member).toList();
      int count = found.expected();
      node.deliver(
          new Input.FoundersDiscovered(all.subList(0, count), all.subList(count, all.size())));
    }
    timeline().after(GatheringPlan.LOOK, () -> lookAround(node, process, looks + 1));
  }

  // ---- what must hold

  @Override
  void look(SimulatedNode node) {
    long origin = node.view().cluster().configuration().origin();
    if (bootstrappedOrigin.orElse(origin) != origin) {
      throw new Violation(
          Invariant.ONE_ACTIVE_LEADER,
          "%s is active in a second cluster: %s".formatted(node.id(), this));
    }
    for (SimulatedNode other : nodes()) {
      if (bootstrappedOrigin.isEmpty()
          && node.view().cluster().configuration().names(other.id())
          && !isBound(other, origin)) {
        throw new Violation(
            Invariant.FOUNDERS_ARE_BOUND,
            "%s is active without %s: %s".formatted(node.id(), other.id(), this));
      }
    }
    bootstrappedOrigin = OptionalLong.of(origin);
  }

  private static boolean isBound(SimulatedNode node, long origin) {
    return node.store()
        .load()
        .map(VoteRecord::configuration)
        .filter(list -> list.origin() == origin && list.id().term() > 0)
        .isPresent();
  }

  /** One is active, and all founders follow; the others have no list but theirs. */
  private boolean isBootstrapped() {
    Optional<SimulatedNode> leader = nodes().stream().filter(this::isActive).findFirst();
    return leader.isPresent()
        && nodes().stream().allMatch(node -> agrees(node.view(), node.id(), leader.get()));
  }

  private static boolean agrees(NodeView view, String id, SimulatedNode leader) {
    Configuration bootstrapped = leader.view().cluster().configuration();
    Configuration held = view.cluster().configuration();
    return bootstrapped.member(id).map(ConfigurationMember::voter).orElse(false)
        ? view.leader().filter(known -> known.id().equals(leader.id())).isPresent()
        : held.equals(Configuration.NONE) || held.origin() == bootstrapped.origin();
  }

  @Override
  public String toString() {
    return found + " " + inWords();
  }

  /** Processes that found one another: when each appears, and whom it finds at first. */
  public record GatheringPlan(
      long seed,
      int expected,
      List<Long> startNanos,
      List<List<List<Integer>>> pictures,
      int lostOfThousand,
      int crashes) {

    static final long LOOK = 200 * Nanos.MILLISECOND;

    /** By when all pictures are those of everybody, and nothing is lost any more. */
    static final long CALM = 4 * Nanos.SECOND;

    private static final long[] GAPS = {0, 90 * Nanos.MILLISECOND, 700 * Nanos.MILLISECOND};

    /** In how many ways each of four can see first nobody, then some of the others, then all. */
    static int ways() {
      return 5 * 5 * 5 * 5;
    }

    /** One of all ways in which four see three or four at first, or too few, of three expected. */
    static GatheringPlan ofFour(int way, int gaps) {
      List<List<List<Integer>>> pictures = new ArrayList<>();
      List<Long> starts = new ArrayList<>();
      int rest = way;
      int gap = gaps;
      long start = 0;
      for (int node = 0; node < 4; node++) {
        pictures.add(List.of(early(node, rest % 5), early(node, rest % 5)));
        rest /= 5;
        start += node == 0 ? 0 : GAPS[gap % GAPS.length];
        gap /= node == 0 ? 1 : GAPS.length;
        starts.add(start);
      }
      return new GatheringPlan(31L * way + gaps, 3, starts, pictures, 0, 0);
    }

    private static List<Integer> early(int self, int which) {
      return switch (which) {
        case 4 -> List.of(self);
        case 3 -> List.of(0, 1, 2, 3);
        default -> {
          int missing = which < self ? which : which + 1;
          yield IntStream.range(0, 4).filter(node -> node != missing).boxed().toList();
        }
      };
    }

    /** Up to one fewer than twice the expected, any pictures, losses and crashes. */
    public static GatheringPlan random(long seed) {
      SplittableRandom random = new SplittableRandom(seed);
      int expected = 2 + random.nextInt(3);
      int size = expected + random.nextInt(expected);
      List<Long> starts = new ArrayList<>();
      List<List<List<Integer>>> pictures = new ArrayList<>();
      for (int node = 0; node < size; node++) {
        starts.add(random.nextInt(3) > 0 ? 0 : random.nextLong(2 * Nanos.SECOND));
        pictures.add(
            IntStream.range(0, random.nextInt(8)).mapToObj(look -> draw(size, random)).toList());
      }
      int lost = random.nextBoolean() ? 0 : random.nextInt(300);
      return new GatheringPlan(seed, expected, starts, pictures, lost, random.nextInt(6));
    }

    private static List<Integer> draw(int size, SplittableRandom random) {
      return IntStream.range(0, size).filter(node -> random.nextInt(4) > 0).boxed().toList();
    }

    int size() {
      return startNanos.size();
    }

    /** Whom a process finds when it looks for the so-many-th time. */
    List<Integer> picture(int node, int look) {
      List<List<Integer>> looks = pictures.get(node);
      return look < looks.size() ? looks.get(look) : IntStream.range(0, size()).boxed().toList();
    }
  }
}
