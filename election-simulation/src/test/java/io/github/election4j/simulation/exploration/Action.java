/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.exploration;

/** What happens next, in 24 bits: which event, of which message or node, and which outcome. */
final class Action {

  static final int BITS = 24;

  private static final int OUTCOME_BITS = 4;
  private static final int ARGUMENT_BITS = 4;
  private static final int SUBJECT_BITS = 12;

  private Action() {}

  static int withMessage(Event event, int index, int outcome) {
    return (((event.number() << OUTCOME_BITS) | outcome) << SUBJECT_BITS) | index;
  }

  static int atNode(Event event, int node, int argument, int outcome) {
    return withMessage(event, (node << ARGUMENT_BITS) | argument, outcome);
  }

  static Event event(int action) {
    return Event.of(action >>> (SUBJECT_BITS + OUTCOME_BITS));
  }

  static int outcome(int action) {
    return (action >>> SUBJECT_BITS) & ((1 << OUTCOME_BITS) - 1);
  }

  static int message(int action) {
    return action & ((1 << SUBJECT_BITS) - 1);
  }

  static int node(int action) {
    return message(action) >>> ARGUMENT_BITS;
  }

  static int argument(int action) {
    return action & ((1 << ARGUMENT_BITS) - 1);
  }

  /** Which process has ended, as the argument of an action. */
  static final class DeadProcess {

    private static final int START_BITS = 2;

    /** Later ones are not drawn; the first crashes of a search are the first processes. */
    static final int MOST_STARTS = (1 << START_BITS) - 1;

    private DeadProcess() {}

    static int argument(int node, int start) {
      return (node << START_BITS) | start;
    }

    static int node(int argument) {
      return argument >>> START_BITS;
    }

    static int start(int argument) {
      return argument & MOST_STARTS;
    }
  }
}
