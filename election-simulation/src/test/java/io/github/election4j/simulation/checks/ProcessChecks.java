/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import io.github.election4j.ElectionEvent;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;

/** The checks that concern one process. */
public record ProcessChecks(
    EventOrder events,
    LeaseContinuity continuity,
    PreVoteTally preVotes,
    ReleaseRules releases,
    MessageBound messages,
    EligibilityRules eligibility,
    HandOverRequests handOvers,
    ToldState told) {

  /** Checks {@link Invariant#EVENTS_IN_ORDER} for one process. */
  public static final class EventOrder {

    private static final long NONE = -1;

    private final String id;
    private long gainedTerm = NONE;
    private boolean stopped;

    public EventOrder(String id) {
      this.id = id;
    }

    public void announces(ElectionEvent event, Lease lease, long stepNanos) {
      require(!stopped, "announces %s after it had stopped", event);
      switch (event) {
        case ElectionEvent.LeadershipGained gained -> {
          require(
              gainedTerm == NONE, "announces %s without having lost what it gained before", event);
          require(lease.isValid(stepNanos), "announces %s without a valid lease", event);
          gainedTerm = gained.term();
        }
        case ElectionEvent.LeadershipLost lost -> {
          require(gainedTerm == lost.term(), "announces %s without having gained that term", event);
          require(!lease.isValid(stepNanos), "announces %s while its lease is valid", event);
          gainedTerm = NONE;
        }
        case ElectionEvent.Stopped end -> {
          require(
              gainedTerm == NONE, "announces %s without having lost what it gained before", event);
          stopped = true;
        }
        default -> {}
      }
    }

    /** Whether a leadership was announced that has not been lost. */
    public boolean isGained() {
      return gainedTerm != NONE;
    }

    private void require(boolean holds, String found, ElectionEvent event) {
      if (!holds) {
        throw new Violation(Invariant.EVENTS_IN_ORDER, id + " " + found.formatted(event));
      }
    }
  }

  /**
   * Checks {@link Invariant#GAINED_FOR_A_WHILE} and {@link Invariant#LEASE_IS_NOT_RESUMED} for one
   * process: a leader that could not renew its lease steps down by itself (check-quorum).
   */
  public static final class LeaseContinuity {

    private static final long NONE = -1;

    private final String id;
    private long gainedTerm = NONE;
    private long electedAtNanos;
    private Lease shown = Lease.NONE;

    public LeaseContinuity(String id) {
      this.id = id;
    }

    /** The process shows that it leads, as it does since this moment of its clock. */
    public void elected(long stepNanos) {
      electedAtNanos = stepNanos;
    }

    public void gained(
        long term, Lease lease, long stepNanos, long askedAtNanos, MachineSettings settings) {
      gainedTerm = term;
      long left = lease.untilNanos() - stepNanos;
      long needed = Math.max(settings.timing().heartbeatNanos(), electedAtNanos - askedAtNanos);
      if (left < needed) {
        throw new Violation(
            Invariant.GAINED_FOR_A_WHILE,
            "%s becomes active with %d ns left of its lease; the next answers may take %d ns"
                .formatted(id, left, needed));
      }
    }

    /** The process shows a lease, as it was computed at a moment of its clock. */
    public void shows(long term, Lease lease, long stepNanos) {
      boolean ranOut = shown.held() && stepNanos - shown.untilNanos() >= 0;
      if (term == gainedTerm && ranOut && lease.isValid(stepNanos)) {
        throw new Violation(
            Invariant.LEASE_IS_NOT_RESUMED,
            "%s is active again in term %d, %d ns after its lease had run out"
                .formatted(id, term, stepNanos - shown.untilNanos()));
      }
      shown = lease;
    }

    /** The process shows a lease in a gap in which {@link LeaseGaps} allows a resumption. */
    public void showsInGap(Lease lease) {
      shown = lease;
    }
  }

  /** Checks {@link Invariant#PRE_VOTE_COMES_FIRST}: counts the pre-votes of one process. */
  public static final class PreVoteTally {

    private final Roster roster;
    private final int node;
    private final int minimumQuorum;
    private long round;
    private long term;
    private long grants;
    private long consentTerm;
    private boolean proved;
    private long provedTerm;

    public PreVoteTally(Roster roster, int node, int minimumQuorum) {
      this.roster = roster;
      this.node = node;
      this.minimumQuorum = minimumQuorum;
    }

    /**
     * A voter would vote for the node in that term, and so in any later one. What was said in an
     * earlier round does not count.
     */
    public void granted(long ofRound, long proposedTerm, int voter) {
      if (ofRound > round) {
        round = ofRound;
        term = 0;
        grants = 1L << node;
      }
      if (ofRound == round) {
        term = Math.max(term, proposedTerm);
        grants |= 1L << voter;
      }
    }

    /** The leader of a term consents to the node's candidacy in the next. */
    public void consented(long leaderTerm) {
      consentTerm = Math.max(consentTerm, leaderTerm + 1);
    }

    /** A process is proved to be dead, which may be the leader's: one candidacy needs no more. */
    public void proved() {
      proved = true;
    }

    public void campaigns(long newTerm, long voters) {
      long counted = newTerm >= term ? grants : 1L << node;
      if (newTerm == consentTerm
          || newTerm == provedTerm
          || Roster.isQuorum(voters, counted, minimumQuorum)) {
        return;
      }
      if (proved) {
        proved = false;
        provedTerm = newTerm;
      } else {
        throw new Violation(
            Invariant.PRE_VOTE_COMES_FIRST,
            "%s campaigns in term %d with the pre-votes of %s; voters are %s"
                .formatted(roster.id(node), newTerm, roster.names(counted), roster.names(voters)));
      }
    }
  }

  /** Checks {@link Invariant#RELEASED_WHEN_DONE} for one process. */
  public static final class ReleaseRules {

    private static final long NONE = -1;

    private final String id;
    private long gainedTerm = NONE;
    private long releasedTerm = NONE;
    private long tasksEndedTerm = NONE;

    public ReleaseRules(String id) {
      this.id = id;
    }

    /** The process became active in a term: tasks may run. */
    public void gained(long term) {
      gainedTerm = term;
    }

    public void endsTasks(long term, Lease lease, long nowNanos) {
      if (lease.isValid(nowNanos)) {
        throw broken("ends its tasks of term %d while its lease is valid", term);
      }
    }

    public void tasksEnded(long term) {
      tasksEndedTerm = term;
    }

    public void releases(long term) {
      if (gainedTerm != term) {
        throw broken("releases term %d without ever having been active in it", term);
      }
      if (tasksEndedTerm != term) {
        throw broken("releases term %d while its tasks may still run", term);
      }
      releasedTerm = term;
    }

    public void holds(long term) {
      if (term == releasedTerm) {
        throw broken("holds a lease again in term %d, which it released", term);
      }
    }

    private Violation broken(String found, long term) {
      return new Violation(Invariant.RELEASED_WHEN_DONE, id + " " + found.formatted(term));
    }
  }

  /** Checks {@link Invariant#BOUNDED_MESSAGES}: how many calls a node makes in a time. */
  public static final class MessageBound {

    private final String id;
    private final long stretchNanos;
    private final int allowed;
    private long stretchBegan;
    private int calls;

    public MessageBound(String id, long stretchNanos, int allowed) {
      this.id = id;
      this.stretchNanos = stretchNanos;
      this.allowed = allowed;
    }

    public void calls(long nowNanos) {
      if (nowNanos - stretchBegan >= stretchNanos || nowNanos - stretchBegan < 0) {
        stretchBegan = nowNanos;
        calls = 0;
      }
      calls++;
      if (calls > allowed) {
        throw new Violation(
            Invariant.BOUNDED_MESSAGES,
            "%s made more than %d calls in %d ns".formatted(id, allowed, stretchNanos));
      }
    }
  }
}
