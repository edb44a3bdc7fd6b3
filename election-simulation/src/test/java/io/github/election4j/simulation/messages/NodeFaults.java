/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** What can go wrong with a node, and what its owner may do to it. */
record NodeFaults(FaultyCluster cluster, SplittableRandom random) {

  private static final int MOST_EFFECTS = 40;
  private static final int EFFECTS_OF_A_STEP = 6;

  /**
   * Lets it happen to some node.
   *
   * @param kind what
   * @param nanos for how long, if it takes time
   */
  void strike(FaultKind kind, long nanos) {
    SimulatedNode node = victim();
    cluster.world().trace().add(node.index(), Trace.Verb.SUFFERS, kind);
    switch (kind) {
      case PAUSE -> node.pause(nanos);
      case PAUSE_IN_STEP ->
          node.expect(Hazard.after(random.nextInt(MOST_EFFECTS), () -> node.pauseInStep(nanos)));
      case CRASH -> node.crash();
      case CRASH_IN_STEP -> node.expect(Hazard.after(random.nextInt(MOST_EFFECTS), node::crash));
      case CRASH_IN_WRITE ->
          node.expect(Hazard.atWrite(random.nextInt(EFFECTS_OF_A_STEP), node::crash));
      case SLOW_DISK -> node.store().stallNext(nanos);
      case DISK_FAILURE -> node.store().failNext();
      case HUNG_DISK -> node.store().hangNext();
      case CLOCK_RATE -> node.changeClockRate(PlanMaker.clockRate(clockBound(), random));
      case TIMER_NOISE -> node.deliver(new Input.TimerFired());
      case RESIGN -> node.deliver(new Input.ResignRequested(Optional.empty()));
      case TRANSFER -> node.deliver(new Input.ResignRequested(Optional.of(anyNode().id())));
      case RESET -> node.deliver(new Input.ResetRequested());
      case OTHER_SETTINGS -> node.changeSettings();
      case CLOSE -> {
        if (random.nextBoolean()) {
          node.deliver(new Input.ResignRequested(Optional.empty()));
        }
        cluster
            .world()
            .timeline()
            .after(random.nextLong(nanos), () -> node.deliver(new Input.CloseRequested()));
      }
      case CLOCK_JUMP -> node.deliver(new Input.ClockJumped(nanos));
      case FALSE_EVIDENCE -> node.deliver(new Input.PeerSuspected(anyNode().id()));
      case TASK_OVERRUN -> {
        node.letTasksOverrun();
        node.deliver(new Input.ResignRequested(Optional.empty()));
      }
      case ENDLESS_TASK -> {
        node.letTasksGoOn();
        node.deliver(new Input.ResignRequested(Optional.empty()));
      }
      default -> throw new IllegalArgumentException("no fault of a node: " + kind);
    }
  }

  /** Wipes the disk of some node that the cluster can do without; false if there is none. */
  boolean wipeSomeDisk() {
    List<SimulatedNode> dispensable =
        cluster.nodes().stream().filter(cluster::canAlwaysDoWithoutDiskOf).toList();
    if (dispensable.isEmpty()) {
      return false;
    }
    SimulatedNode node = dispensable.get(random.nextInt(dispensable.size()));
    cluster.world().trace().add(node.index(), Trace.Verb.SUFFERS, FaultKind.WIPED_DISK);
    node.wipeDisk();
    return true;
  }

  /** Returns what makes the node eligible again. */
  Runnable makeIneligible() {
    SimulatedNode node = victim();
    cluster.world().trace().add(node.index(), Trace.Verb.SUFFERS, FaultKind.INELIGIBLE);
    node.setEligible(false);
    return () -> node.setEligible(true);
  }

  private double clockBound() {
    return cluster.plan().hardware().clocksWithinDrift()
        ? cluster.plan().cluster().settings().driftOfAll()
        : 0.5;
  }

  /** Half of the time the one that leads, since that is where faults hurt. */
  private SimulatedNode victim() {
    Optional<SimulatedNode> leader = cluster.agreedLeader();
    return leader.isPresent() && random.nextBoolean() ? leader.get() : anyNode();
  }

  private SimulatedNode anyNode() {
    return cluster.nodes().get(random.nextInt(cluster.nodes().size()));
  }

  /** Something bad that waits for its moment between two effects of a step. */
  static final class Hazard {

    private final Runnable strike;
    private Awaited awaited;
    private int effectsLeft;

    /** What must happen before the effects are counted. */
    private enum Awaited {
      NOTHING,
      WRITE,
      STEP_THAT_STOPS_BEATS
    }

    private Hazard(Awaited awaited, int effectsLeft, Runnable strike) {
      this.awaited = awaited;
      this.effectsLeft = effectsLeft;
      this.strike = strike;
    }

    static Hazard after(int effects, Runnable strike) {
      return new Hazard(Awaited.NOTHING, effects, strike);
    }

    /** Strikes when a record is about to be written, or that many effects later. */
    static Hazard atWrite(int effectsLater, Runnable strike) {
      return new Hazard(Awaited.WRITE, effectsLater, strike);
    }

    /** Strikes before the first effect of the next step that stops the leader's beats. */
    static Hazard atStopOfBeats(Runnable strike) {
      return new Hazard(Awaited.STEP_THAT_STOPS_BEATS, 0, strike);
    }

    void onStep(List<Effect> effects) {
      if (awaited == Awaited.STEP_THAT_STOPS_BEATS
          && effects.contains(new Effect.StopRepeating())) {
        awaited = Awaited.NOTHING;
      }
    }

    /** Asked before each effect. True if this is its moment. */
    boolean isDueBefore(Effect effect) {
      if (awaited == Awaited.WRITE && effect instanceof Effect.Persist) {
        awaited = Awaited.NOTHING;
      }
      return awaited == Awaited.NOTHING && effectsLeft-- <= 0;
    }

    void strike() {
      strike.run();
    }
  }
}
