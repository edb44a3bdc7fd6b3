/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.exploration;

import io.github.election4j.core.machine.MachineSettings;
import java.util.List;
import java.util.Set;

/** What is explored. */
record ExplorationPlan(String name, Cast cast, TimeModel time, Bounds bounds, Behaviour behaviour) {

  private static final List<Event> ALWAYS =
      List.of(Event.WRITTEN, Event.TIMER, Event.CRASH, Event.START);
  private static final List<Event> WITH_RESIGNS =
      List.of(Event.WRITTEN, Event.TIMER, Event.CRASH, Event.START, Event.RESIGN, Event.TASKS_END);
  private static final List<Event> WITH_ELIGIBILITY =
      List.of(
          Event.WRITTEN, Event.TIMER, Event.CRASH, Event.START, Event.ELIGIBILITY, Event.TASKS_END);

  record TimeModel(boolean common, List<Long> tickNanos) {

    static final TimeModel NONE = new TimeModel(false, List.of());
  }

  /** What makes the space finite: an action that leads out of it is not taken. */
  record Bounds(NodeBounds node, int messages, Faults faults) {}

  record NodeBounds(int terms, int rounds, int versions) {}

  /**
   * Faults in one history of the whole cluster, up to 15 of each kind. A message that is never
   * delivered is no fault: a lost one differs from it in making room for another, and in that who
   * waits for an answer learns it.
   */
  record Faults(int duplicates, int losses, int crashes) {

    static final Faults NONE = new Faults(0, 0, 0);
  }

  record Behaviour(
      Opening opening, List<Event> events, List<List<Integer>> proposals, boolean promptDisk) {

    static final Behaviour PLAIN = new Behaviour(Opening.NONE, ALWAYS, List.of(), false);
    static final Behaviour RESIGNING = new Behaviour(Opening.NONE, WITH_RESIGNS, List.of(), false);
    static final Behaviour ELIGIBILITY =
        new Behaviour(Opening.NONE, WITH_ELIGIBILITY, List.of(), false);

    Behaviour from(Opening newOpening) {
      return new Behaviour(newOpening, events, proposals, promptDisk);
    }
  }

  List<Event> events() {
    return behaviour.events();
  }

  ExplorationPlan from(Opening opening) {
    return new ExplorationPlan(name, cast, time, bounds, behaviour.from(opening));
  }

  ExplorationPlan withPromptDisks() {
    Behaviour prompt =
        new Behaviour(behaviour.opening(), behaviour.events(), behaviour.proposals(), true);
    return new ExplorationPlan(name + ", disks being prompt", cast, time, bounds, prompt);
  }

  /** With times that may double, except at some nodes, which refuse the longer promise. */
  ExplorationPlan stretching(Integer... fixed) {
    MachineSettings doubling =
        settings().stretchingUpTo(2 * settings().timing().minElectionNanos());
    Cast mixed = cast.withTimes(doubling, Set.of(fixed));
    String times = fixed.length == 0 ? ", times stretching" : ", some times stretching";
    return new ExplorationPlan(name + times, mixed, time, bounds, behaviour);
  }

  MachineSettings settings() {
    return cast.settings();
  }
}
