/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.exploration;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.checks.Electorate;
import java.util.List;

/** What a step comes to, in numbers: the next state, messages, and facts of history. */
final class Outcome {

  private final int state;
  private final int[] messages;
  private final Fact[] facts;

  Outcome(int state, List<Integer> messages, List<Fact> facts) {
    this.state = state;
    this.messages = messages.stream().mapToInt(Integer::intValue).toArray();
    this.facts = facts.toArray(Fact[]::new);
  }

  static Outcome silent(int state) {
    return new Outcome(state, List.of(), List.of());
  }

  /** Something that happened and stays true. */
  sealed interface Fact {

    /** Adds it to what happened before, unless the two contradict each other. */
    long addTo(long history);

    /** A vote became durable or was sent. */
    record Voted(int term, int voter, int candidate) implements Fact {
      @Override
      public long addTo(long history) {
        return History.voted(history, term, voter, candidate);
      }
    }

    record Led(int term, int leader) implements Fact {
      @Override
      public long addTo(long history) {
        return History.led(history, term, leader);
      }
    }

    record Elected(int term, int leader, Electorate electorate) implements Fact {
      @Override
      public long addTo(long history) {
        History.requireElected(history, term, leader, electorate);
        return history;
      }
    }

    /** A replica has stored a list of founders under the term of a leader. */
    record Bound(int identity, int list) implements Fact {
      @Override
      public long addTo(long history) {
        return History.bound(history, identity, list);
      }
    }

    /** A leader has acted for a list of founders. */
    record Founded(int list, List<Integer> identities) implements Fact {
      @Override
      public long addTo(long history) {
        identities.forEach(identity -> History.requireBound(history, identity, list));
        return history;
      }
    }
  }

  int state() {
    return state;
  }

  int messageCount() {
    return messages.length;
  }

  int message(int index) {
    return messages[index];
  }

  void sendTo(ClusterState cluster) {
    for (int message : messages) {
      cluster.send(message);
    }
  }

  long addFactsTo(long history) {
    long known = history;
    for (Fact fact : facts) {
      known = fact.addTo(known);
    }
    return known;
  }

  /**
   * Who voted for whom and who led, in each term, whatever the nodes still know of it: 15 bits a
   * term, for up to three terms and four nodes. Above them is the list to which each of up to six
   * identities of replicas was bound. It is part of each state, so that what happened before is
   * judged too.
   */
  static final class History {

    static final int MAX_TERMS = 3;
    static final int MAX_NODES = 4;

    private static final int FIELD_BITS = 3;
    private static final int TERM_BITS = FIELD_BITS * (MAX_NODES + 1);
    private static final long FIELD = (1L << FIELD_BITS) - 1;

    private History() {}

    /** A node's vote in a term became durable, or was sent. */
    static long voted(long history, int term, int voter, int candidate) {
      return noted(history, offset(term, voter), candidate, Invariant.ONE_VOTE_A_TERM, term);
    }

    static long led(long history, int term, int leader) {
      return noted(history, offset(term, MAX_NODES), leader, Invariant.ONE_LEADER_A_TERM, term);
    }

    private static long noted(long history, int offset, int node, Invariant invariant, int term) {
      long known = (history >>> offset) & FIELD;
      if (known != 0 && known != node + 1) {
        throw new Violation(
            invariant,
            "%s and %s in term %d".formatted(Cast.id((int) known - 1), Cast.id(node), term));
      }
      return history | ((node + 1L) << offset);
    }

    /** Checks that a quorum of these voters voted for the leader of a term. */
    static void requireElected(long history, int term, int leader, Electorate electorate) {
      int votes = 0;
      for (int voter = 0; voter < MAX_NODES; voter++) {
        boolean voted = ((history >>> offset(term, voter)) & FIELD) == leader + 1;
        votes += voted && electorate.has(voter) ? 1 : 0;
      }
      if (votes < electorate.quorum()) {
        throw new Violation(
            Invariant.LEADER_WAS_ELECTED,
            "%s leads term %d with %d votes of %d that it needs"
                .formatted(Cast.id(leader), term, votes, electorate.quorum()));
      }
    }

    static long bound(long history, int identity, int list) {
      if (((history >>> offsetOfBinding(identity)) & FIELD) != 0) {
        requireBound(history, identity, list);
      }
      return history | ((list + 1L) << offsetOfBinding(identity));
    }

    static void requireBound(long history, int identity, int list) {
      long known = (history >>> offsetOfBinding(identity)) & FIELD;
      if (known != list + 1) {
        throw new Violation(
            Invariant.FOUNDERS_ARE_BOUND,
            "identity %d is bound to %s; expected list %d"
                .formatted(identity, known == 0 ? "no list" : "list " + (known - 1), list));
      }
    }

    private static int offsetOfBinding(int identity) {
      return MAX_TERMS * TERM_BITS + identity * FIELD_BITS;
    }

    private static int offset(int term, int field) {
      return (term - 1) * TERM_BITS + field * FIELD_BITS;
    }
  }
}
