/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.exploration;

import io.github.election4j.core.testkit.Violation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A search by breadth through all states of a small cluster of real machines. Nothing is reduced:
 * every interleaving is walked, and states are told apart by their value.
 *
 * <p>A step of a machine depends on its own state and its input alone, so that the machine makes
 * each step once ({@link Transitions}); a state of the cluster is then a few numbers, and millions
 * of them fit.
 */
final class Exploration {

  private final ExplorationPlan plan;
  private final Transitions transitions;
  private final Moves moves;
  private final Fingerprints met = new Fingerprints();
  private final Frontier frontier = new Frontier();
  private final Ancestry ancestry = new Ancestry();
  private final ClusterState state;
  private final ClusterState successor;
  private long expanding;
  private long taken;

  Exploration(ExplorationPlan plan) {
    this.plan = plan;
    this.transitions = new Transitions(plan);
    this.moves = new Moves(plan, transitions, this::meet);
    this.state = new ClusterState(plan.cast().size());
    this.successor = new ClusterState(plan.cast().size());
  }

  record Result(Report report, Optional<Violation> violation, List<String> trace) {}

  /** Searches until there are no more states, or so many have been met. */
  Result run(long limit) {
    long begun = System.nanoTime();
    int depth = 0;
    try {
      begin();
      while (!frontier.isEmpty() && ancestry.size() < limit) {
        long endOfLevel = ancestry.size();
        depth++;
        while (taken < endOfLevel && ancestry.size() < limit) {
          expanding = taken++;
          frontier.take(state);
          moves.expand(state);
        }
      }
    } catch (Violation violation) {
      List<String> trace = trace(violation);
      return new Result(report(depth, begun), Optional.of(violation), trace);
    }
    return new Result(report(depth, begun), Optional.empty(), List.of());
  }

  private void begin() {
    open(successor);
    met.add(successor.fingerprint());
    ancestry.add(0, 0);
    frontier.add(successor);
  }

  private void open(ClusterState cluster) {
    transitions.start(cluster);
    plan.behaviour().opening().play(cluster, transitions, moves);
  }

  private void meet(int action, long fingerprint) {
    if (met.add(fingerprint)) {
      successor.copyFrom(state);
      moves.take(action, successor);
      ancestry.add(expanding, action);
      frontier.add(successor);
    }
  }

  private Report report(int depth, long begun) {
    return new Report(
        plan.name(),
        new Report.Size(ancestry.size(), depth, frontier.isEmpty()),
        new Report.Work(transitions.stateCount(), transitions.transitionCount()),
        System.nanoTime() - begun);
  }

  /** The way to the violation: the search by breadth has met a shortest one first. */
  private List<String> trace(Violation violation) {
    if (ancestry.size() == 0) {
      return List.of("in the opening", violation.getMessage());
    }
    Words words = new Words(plan, transitions);
    List<String> trace = new ArrayList<>();
    open(state);
    trace.add("      " + words.of(state));
    for (int action : ancestry.actionsTo(expanding)) {
      trace.add(words.of(action, state));
      moves.take(action, state);
      trace.add("      " + words.of(state));
    }
    trace.add(words.of(moves.action(), state));
    trace.add(violation.getMessage());
    return List.copyOf(trace);
  }

  /** From which state, and by which action, each state was first reached. */
  static final class Ancestry {

    private static final int CHUNK_BITS = 20;

    private final List<long[]> chunks = new ArrayList<>();
    private long size;

    /** The next state, reached from an earlier one. */
    void add(long parent, int action) {
      int within = (int) (size & ((1 << CHUNK_BITS) - 1));
      if (within == 0) {
        chunks.add(new long[1 << CHUNK_BITS]);
      }
      chunks.getLast()[within] = (parent << Action.BITS) | action;
      size++;
    }

    long size() {
      return size;
    }

    /** The actions of a shortest way from the first state to this one. */
    List<Integer> actionsTo(long state) {
      List<Integer> actions = new ArrayList<>();
      for (long at = state; at > 0; ) {
        long entry = chunks.get((int) (at >>> CHUNK_BITS))[(int) at & ((1 << CHUNK_BITS) - 1)];
        actions.addFirst((int) (entry & ((1 << Action.BITS) - 1)));
        at = entry >>> Action.BITS;
      }
      return actions;
    }
  }

  /** The states that are still to be expanded, first in first out, some tens of bytes each. */
  static final class Frontier {

    private static final int CHUNK = 1 << 20;
    private static final int LONGEST_STATE = 1 << 9;

    private final ArrayDeque<byte[]> chunks = new ArrayDeque<>();
    private int writeAt = CHUNK;
    private int readAt;
    private long size;

    boolean isEmpty() {
      return size == 0;
    }

    void add(ClusterState state) {
      if (writeAt + LONGEST_STATE > CHUNK) {
        chunks.addLast(new byte[CHUNK]);
        writeAt = 0;
      }
      byte[] chunk = chunks.getLast();
      for (int node = 0; node < state.nodeCount(); node++) {
        write(chunk, state.node(node));
      }
      write(chunk, state.faults());
      write(chunk, state.history());
      write(chunk, state.messageCount());
      for (int i = 0; i < state.messageCount(); i++) {
        write(chunk, state.message(i));
      }
      size++;
    }

    void take(ClusterState state) {
      if (readAt + LONGEST_STATE > CHUNK) {
        chunks.removeFirst();
        readAt = 0;
      }
      byte[] chunk = chunks.getFirst();
      for (int node = 0; node < state.nodeCount(); node++) {
        state.setNode(node, (int) read(chunk));
      }
      state.setFaults((int) read(chunk));
      state.setHistory(read(chunk));
      int messages = (int) read(chunk);
      state.removeMessages();
      for (int i = 0; i < messages; i++) {
        state.send((int) read(chunk));
      }
      size--;
    }

    /** Seven bits a byte, the lowest first. */
    private void write(byte[] chunk, long value) {
      long rest = value;
      while ((rest & ~0x7FL) != 0) {
        chunk[writeAt++] = (byte) (rest | 0x80);
        rest >>>= 7;
      }
      chunk[writeAt++] = (byte) rest;
    }

    private long read(byte[] chunk) {
      long value = 0;
      for (int shift = 0; ; shift += 7) {
        byte next = chunk[readAt++];
        value |= (next & 0x7FL) << shift;
        if (next >= 0) {
          return value;
        }
      }
    }
  }

  record Report(String name, Size size, Work work, long nanos) {

    record Size(long states, int depth, boolean exhausted) {}

    record Work(int nodeStates, int steps) {}

    @Override
    public String toString() {
      double seconds = nanos / 1e9;
      return String.format(
          Locale.ROOT,
          "%s: %,d distinct states to depth %d, %s; %,.0f states/s in %.1f s; %,d states of single"
              + " nodes, %,d steps of the machine",
          name,
          size.states,
          size.depth,
          size.exhausted ? "exhausted" : "not exhausted",
          size.states / seconds,
          seconds,
          work.nodeStates,
          work.steps);
    }
  }
}
