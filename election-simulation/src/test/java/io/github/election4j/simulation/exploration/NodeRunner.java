/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.exploration;

import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.exploration.NodeState.Life;
import io.github.election4j.simulation.exploration.NodeStates.Interner;
import io.github.election4j.wire.VoteRecord;
import io.github.election4j.wire.VoteRecord.Ballot;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Puts real machines into a state, lets them make a step, and takes the state they are in. */
final class NodeRunner {

  /** Every election timeout is the shortest one: a longer one is a timer that fires late. */
  private static final RandomGenerator SHORTEST = () -> 0;

  private final ExplorationPlan plan;

  private final MachineFields fields;
  private final Interner<Object> values = new Interner<>();
  private final Moments moments;
  private final int armed;
  private final int lastRound;
  private final int eligible;
  private final int caretakerWanted;
  private final int ineligiblePeers;

  NodeRunner(ExplorationPlan plan) {
    this.plan = plan;

    this.fields = new MachineFields(machine(0, Optional.empty()).getClass());
    this.moments = Moments.upTo(plan.settings());
    this.armed = fields.slot("armedNanos");
    this.lastRound = fields.slot("lastRound");
    this.eligible = fields.slot("eligible");
    this.caretakerWanted = fields.slot("caretakerWanted");
    this.ineligiblePeers = fields.slot("ineligiblePeers");
  }

  record Step(NodeState after, List<Effect> effects, NodeView view) {}

  Step start(NodeState down, Input started) {
    boolean first = down.durable().isEmpty();
    long start = plan.cast().startOf(down.node(), down.durable()) + 1;
    ElectionMachine machine = machine(down.node(), down.durable());
    return step(machine, down, new Life(first, start, 0, Optional.empty(), Set.of()), started);
  }

  Step step(NodeState before, Input input) {
    return step(revive(before), before, before.life(), input);
  }

  private Step step(ElectionMachine machine, NodeState before, Life life, Input input) {
    List<Effect> effects = new ArrayList<>(machine.step(input, Moments.NOW));
    for (int i = 0; i < effects.size() && plan.behaviour().promptDisk(); i++) {
      if (effects.get(i) instanceof Effect.Persist) {
        effects.addAll(machine.step(new Input.RecordDurable(), Moments.NOW));
      }
    }
    boolean written = input instanceof Input.RecordDurable;
    Optional<VoteRecord> durable = written ? life.writing() : before.durable();
    Optional<VoteRecord> writing = written ? Optional.empty() : life.writing();
    long tasksEnding = input instanceof Input.TasksEnded ? 0 : life.tasksEndingInTerm();
    Set<Long> owed = new HashSet<>(life.owed());
    if (input instanceof Input.RequestReceived received) {
      owed.add(received.number());
    }
    for (Effect effect : effects) {
      if (effect instanceof Effect.Persist persist && plan.behaviour().promptDisk()) {
        durable = Optional.of(persist.record());
      } else if (effect instanceof Effect.Persist persist) {
        writing = oneWrite(writing, persist.record());
      } else if (effect instanceof Effect.Respond respond) {
        owed.remove(respond.number());
      } else if (effect instanceof Effect.EndTasks end) {
        tasksEnding = end.term();
      }
    }
    Life next = new Life(life.firstStart(), life.start(), tasksEnding, writing, Set.copyOf(owed));
    NodeState after = new NodeState(before.node(), durable, next, image(fields.read(machine)));
    return new Step(after, effects, machine.view());
  }

  private static Optional<VoteRecord> oneWrite(Optional<VoteRecord> underWay, VoteRecord next) {
    if (underWay.isPresent()) {
      throw new Violation(
          Invariant.ONE_WRITE_AT_A_TIME,
          "%s is begun while %s is under way".formatted(next, underWay.get()));
    }
    return Optional.of(next);
  }

  private ElectionMachine machine(int node, Optional<VoteRecord> loaded) {
    return new ElectionMachine(
        plan.cast().identity(node),
        plan.cast().settingsOf(node),
        loaded,
        plan.cast().firstConfiguration(),
        SHORTEST);
  }

  /** Another machine in the state of the one that an image was taken of. */
  private ElectionMachine revive(NodeState state) {
    Life life = state.life();
    Optional<VoteRecord> loaded =
        life.firstStart()
            ? Optional.empty()
            : Optional.of(
                new VoteRecord(
                    Ballot.NONE,
                    plan.cast().firstConfiguration(),
                    0,
                    plan.cast().incarnation(state.node(), life.start() - 1),
                    plan.cast().identity(state.node()).identityHint()));
    ElectionMachine machine = machine(state.node(), loaded);
    fields.write(machine, values(state));
    return machine;
  }

  private List<Object> values(NodeState state) {
    List<Object> held = new ArrayList<>(fields.size());
    for (int slot = 0; slot < fields.size(); slot++) {
      held.add(values.value(state.image(slot)));
    }
    return held;
  }

  private int[] image(List<Object> held) {
    return held.stream().mapToInt(values::number).toArray();
  }

  // ---- time

  /** The node after a time in which nothing happened. */
  NodeState after(NodeState state, long passedNanos) {
    List<Object> moved = new ArrayList<>(fields.size());
    for (int slot = 0; slot < fields.size(); slot++) {
      moved.add(moments.after(passedNanos, fields.name(slot), values.value(state.image(slot))));
    }
    return new NodeState(state.node(), state.durable(), state.life(), image(moved));
  }

  NodeView view(NodeState state) {
    return revive(state).view();
  }

  /** How long until its timer is due; negative if it is late. */
  OptionalLong timerIn(NodeState state) {
    OptionalLong at = (OptionalLong) values.value(state.image(armed));
    return at.isPresent() ? OptionalLong.of(at.getAsLong() - Moments.NOW) : at;
  }

  boolean isEligible(NodeState state) {
    return (Boolean) values.value(state.image(eligible));
  }

  boolean isCaretakerWanted(NodeState state) {
    return (Boolean) values.value(state.image(caretakerWanted));
  }

  boolean knowsAsIneligible(NodeState state, String peer) {
    return ((Set<?>) values.value(state.image(ineligiblePeers))).contains(peer);
  }

  long rounds(NodeState state) {
    return (Long) values.value(state.image(lastRound));
  }

  /**
   * Finds every field of a machine and its parts that a step may change. What they hold is
   * immutable, so that reading them takes an image of the machine, and writing them puts another
   * machine into the same state. A field that is added to the machine is found by itself; one of a
   * kind that cannot be copied so is refused.
   */
  static final class MachineFields {

    private static final String MACHINE_PACKAGE = ElectionMachine.class.getPackageName();

    private final List<Class<?>> parts = new ArrayList<>();
    private final List<Link> links = new ArrayList<>();
    private final List<Slot> slots = new ArrayList<>();

    /** How a part of the machine is reached from another one. */
    private record Link(int from, Field field, int to) {}

    private record Slot(int part, Field field) {

      private boolean isCollection() {
        return Modifier.isFinal(field.getModifiers());
      }
    }

    /** Looks at the class of a machine, or of what holds one and nothing else that changes. */
    MachineFields(Class<?> root) {
      parts.add(root);
      for (int part = 0; part < parts.size(); part++) {
        for (Field field : parts.get(part).getDeclaredFields()) {
          if (!Modifier.isStatic(field.getModifiers())) {
            field.setAccessible(true);
            sort(part, field);
          }
        }
      }
    }

    private void sort(int part, Field field) {
      Class<?> type = field.getType();
      boolean isFinal = Modifier.isFinal(field.getModifiers());
      if (!isFinal || Collection.class.isAssignableFrom(type)) {
        slots.add(new Slot(part, field));
      } else if (type.getPackageName().equals(MACHINE_PACKAGE) && !type.isRecord()) {
        if (!parts.contains(type)) {
          parts.add(type);
        }
        links.add(new Link(part, field, parts.indexOf(type)));
      } else if (!type.isRecord()
          && !type.isPrimitive()
          && type != String.class
          && type != RandomGenerator.class) {
        throw new IllegalStateException(
            "cannot tell whether %s changes; expected a record, a part of the machine or a collection"
                .formatted(field));
      }
    }

    int size() {
      return slots.size();
    }

    String name(int slot) {
      return slots.get(slot).field.getName();
    }

    int slot(String name) {
      for (int slot = 0; slot < slots.size(); slot++) {
        if (name(slot).equals(name)) {
          return slot;
        }
      }
      throw new IllegalStateException("the machine has no field '%s' any more".formatted(name));
    }

    List<Object> read(Object machine) {
      try {
        Object[] found = find(machine);
        List<Object> values = new ArrayList<>(slots.size());
        for (Slot slot : slots) {
          Object value = slot.field.get(found[slot.part]);
          values.add(slot.isCollection() ? Set.copyOf((Collection<?>) value) : value);
        }
        return values;
      } catch (IllegalAccessException fault) {
        throw new LinkageError("cannot read the machine", fault);
      }
    }

    void write(Object machine, List<Object> values) {
      try {
        Object[] found = find(machine);
        for (int i = 0; i < slots.size(); i++) {
          Slot slot = slots.get(i);
          if (slot.isCollection()) {
            refill(slot.field.get(found[slot.part]), values.get(i));
          } else {
            slot.field.set(found[slot.part], values.get(i));
          }
        }
      } catch (IllegalAccessException fault) {
        throw new LinkageError("cannot write the machine", fault);
      }
    }

    @SuppressWarnings("unchecked")
    private static void refill(Object collection, Object values) {
      ((Collection<Object>) collection).clear();
      ((Collection<Object>) collection).addAll((Collection<Object>) values);
    }

    private Object[] find(Object machine) throws IllegalAccessException {
      Object[] found = new Object[parts.size()];
      found[0] = machine;
      for (Link link : links) {
        Object part = link.field.get(found[link.from]);
        boolean isAnother = found[link.to] != null && !found[link.to].equals(part);
        if (isAnother) {
          throw new IllegalStateException("the machine has two parts of " + parts.get(link.to));
        }
        found[link.to] = part;
      }
      return found;
    }
  }
}
