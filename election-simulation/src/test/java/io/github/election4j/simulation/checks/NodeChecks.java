/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The checks that concern one node alone, across its restarts. */
public record NodeChecks(
    NodeProgress progress,
    SentRules sent,
    CampaignTally tally,
    LeaseLedger ledger,
    PromiseBook promises) {

  /** Checks {@link Invariant#LEADER_WAS_ELECTED}: counts the votes that reach a candidate. */
  public static final class CampaignTally {

    private final Roster roster;
    private final int candidate;
    private int minimumQuorum;
    private long term;
    private long votes;
    private boolean anyBound;

    /** Whether it has won with the votes that it has: what others say later binds it no more. */
    private boolean won;

    private long boundUntilNanos;

    public CampaignTally(Roster roster, int candidate, int minimumQuorum) {
      this.roster = roster;
      this.candidate = candidate;
      this.minimumQuorum = minimumQuorum;
    }

    /** A granted vote of that term reached the candidate, or its own became durable. */
    public void granted(long newTerm, int voter) {
      if (newTerm > term) {
        term = newTerm;
        votes = 0;
        anyBound = false;
        won = false;
      }
      if (newTerm == term) {
        votes |= 1L << voter;
      }
    }

    /**
     * A granted vote reached the candidate that said until when its voter is bound to others. What
     * a voter says when it repeats its vote is no news: it has promised nothing to others since.
     */
    public void granted(long ofTerm, int voter, long boundUntil) {
      boolean repeated = ofTerm == term && (votes & (1L << voter)) != 0;
      granted(ofTerm, voter);
      if (ofTerm == term && !repeated && !won && (!anyBound || boundUntil - boundUntilNanos > 0)) {
        boundUntilNanos = boundUntil;
        anyBound = true;
      }
    }

    public void started(int newMinimumQuorum) {
      minimumQuorum = newMinimumQuorum;
    }

    public void crashed() {
      term = 0;
      votes = 0;
      anyBound = false;
      won = false;
    }

    public void leads(long ledTerm, long voters) {
      long counted = ledTerm == term ? votes : 0;
      if (!Roster.isQuorum(voters, counted, minimumQuorum)) {
        throw new Violation(
            Invariant.LEADER_WAS_ELECTED,
            "%s leads term %d with the votes of %s; voters are %s"
                .formatted(
                    roster.id(candidate), ledTerm, roster.names(counted), roster.names(voters)));
      }
      won = true;
    }

    public void activeFrom(long ledTerm, long fromNanos) {
      if (ledTerm == term && anyBound && boundUntilNanos - fromNanos > 0) {
        throw new Violation(
            Invariant.PROMISES_ARE_WAITED_FOR,
            "%s is active in term %d from %d ns before its voters are free"
                .formatted(roster.id(candidate), ledTerm, boundUntilNanos - fromNanos));
      }
    }
  }

  /**
   * Checks {@link Invariant#LEASE_WAS_PROMISED}: computes one leader's lease again, from when each
   * voter was asked for each promise that it gave, and for how much, on the leader's clock (design,
   * section 4). Also checks {@link Invariant#VOTERS_BACK_THE_LEASE}.
   */
  public static final class LeaseLedger {

    private final Roster roster;
    private final int leader;
    private MachineSettings settings;
    private final long[] askedAt;

    /** Until when the promises of each voter support the lease. */
    private final long[] backedUntil;

    private long term;
    private long promised;
    private Lease held = Lease.NONE;
    private long shownTerm;
    private long shownUntilNanos;
    private long votersBefore;
    private boolean electorateChanged;
    private long electorateSinceNanos;

    public LeaseLedger(Roster roster, int leader, MachineSettings settings) {
      this.roster = roster;
      this.leader = leader;
      this.settings = settings;
      this.askedAt = new long[roster.size()];
      this.backedUntil = new long[roster.size()];
    }

    public void started(MachineSettings newSettings) {
      settings = newSettings;
    }

    /** A voter's promise for that term reached the leader's process. */
    public void promised(long newTerm, int voter, long askedAtNanos, long promiseNanos) {
      beginTerm(newTerm);
      boolean ofEarlierVoters = electorateChanged && askedAtNanos - electorateSinceNanos < 0;
      if (newTerm != term || ofEarlierVoters) {
        return;
      }
      long bit = 1L << voter;
      if ((promised & bit) == 0 || askedAtNanos - askedAt[voter] > 0) {
        askedAt[voter] = askedAtNanos;
      }
      long until = askedAtNanos + settings.leaseNanos(promiseNanos);
      if ((promised & bit) == 0 || until - backedUntil[voter] > 0) {
        backedUntil[voter] = until;
      }
      promised |= bit;
    }

    /** When the leader sent the latest request that a quorum has granted; now, if it needs none. */
    public long quorumAskedAt(long voters, long nowNanos) {
      long asked = nowNanos;
      long counted = 1L << leader;
      List<Integer> latestFirst =
          IntStream.range(0, askedAt.length)
              .filter(voter -> (promised & (1L << voter)) != 0)
              .boxed()
              .sorted(Comparator.comparingLong(voter -> nowNanos - askedAt[voter]))
              .toList();
      for (int voter : latestFirst) {
        if (!Roster.isQuorum(voters, counted, settings.minimumQuorum())) {
          asked = askedAt[voter];
          counted |= 1L << voter;
        }
      }
      return asked;
    }

    /** The leader promises itself the longest lease at every moment. */
    private long backedUntil(int voter, long nowNanos) {
      return voter == leader
          ? nowNanos + settings.leaseNanos(settings.maxPromiseNanos())
          : backedUntil[voter];
    }

    private void beginTerm(long newTerm) {
      if (newTerm > term) {
        term = newTerm;
        forget();
      }
    }

    private void forget() {
      held = Lease.NONE;
      promised = 0;
      votersBefore = 0;
      electorateChanged = false;
    }

    /**
     * The leader has changed the voters: what was promised before gives no longer lease any more,
     * and until the change is confirmed one needs a quorum of those before too.
     */
    public void electorateChanges(long inTerm, long voters, long nowNanos) {
      beginTerm(inTerm);
      if (held.isValid(nowNanos) && !isBacked(voters, held.untilNanos(), nowNanos)) {
        throw new Violation(
            Invariant.VOTERS_BACK_THE_LEASE,
            "%s changes the voters %s with a lease of %d ns more, promised for so long by %s only"
                .formatted(
                    roster.id(leader),
                    roster.names(voters),
                    held.untilNanos() - nowNanos,
                    roster.names(backing(held.untilNanos(), nowNanos))));
      }
      for (int voter = 0; voter < askedAt.length; voter++) {
        long until = backedUntil(voter, nowNanos);
        boolean longer = inTerm != shownTerm || until - shownUntilNanos > 0;
        boolean hasPromised = voter == leader || (promised & (1L << voter)) != 0;
        if (hasPromised && longer && isBacked(voters, until, nowNanos)) {
          shownTerm = inTerm;
          shownUntilNanos = until;
        }
      }
      promised = 0;
      votersBefore = voters;
      electorateChanged = true;
      electorateSinceNanos = nowNanos;
    }

    public void electorateConfirmed() {
      votersBefore = 0;
    }

    /** The process is gone, and every promise made to it with it. */
    public void crashed() {
      term = 0;
      forget();
      shownTerm = 0;
    }

    /**
     * The leader shows a lease. One that is over, or will be before it begins, says nothing; one
     * that is no longer than it was may outlive a change of the voters who promised it.
     */
    public void holds(long ledTerm, Lease lease, long nowNanos, long voters) {
      beginTerm(ledTerm);
      held = lease;
      boolean longer = ledTerm != shownTerm || lease.untilNanos() - shownUntilNanos > 0;
      if (lease.untilNanos() - nowNanos <= 0
          || lease.untilNanos() - lease.fromNanos() <= 0
          || !longer) {
        return;
      }
      shownTerm = ledTerm;
      shownUntilNanos = lease.untilNanos();
      boolean ofBefore = votersBefore == 0 || isBacked(votersBefore, lease.untilNanos(), nowNanos);
      if (!ofBefore || !isBacked(voters, lease.untilNanos(), nowNanos)) {
        long enough = backing(lease.untilNanos(), nowNanos);
        throw new Violation(
            Invariant.LEASE_WAS_PROMISED,
            "%s shows a lease of term %d for %d ns more, promised for so long by %s only; voters are %s, before %s"
                .formatted(
                    roster.id(leader),
                    ledTerm,
                    lease.untilNanos() - nowNanos,
                    roster.names(enough),
                    roster.names(voters),
                    roster.names(votersBefore)));
      }
    }

    /** Nobody can be elected without a sole voter, so that it needs no promise. */
    private boolean isBacked(long voters, long untilNanos, long nowNanos) {
      boolean sole = voters == 1L << leader && settings.minimumQuorum() <= 1;
      return sole
          || Roster.isQuorum(voters, backing(untilNanos, nowNanos), settings.minimumQuorum());
    }

    /** Who has promised the leader a lease until then. */
    private long backing(long untilNanos, long nowNanos) {
      long backing = 0;
      for (int voter = 0; voter < askedAt.length; voter++) {
        boolean hasPromised = voter == leader || (promised & (1L << voter)) != 0;
        if (hasPromised && backedUntil(voter, nowNanos) - untilNanos >= 0) {
          backing |= 1L << voter;
        }
      }
      return backing;
    }
  }

  /**
   * Checks {@link Invariant#PROMISE_IS_REPORTED}: all promises that one voter made, on its clock,
   * independently of what it remembers. A promise belongs to a term, since a term has one leader:
   * what was promised to a candidate that lost passes on to the one that won.
   */
  public static final class PromiseBook {

    private final Roster roster;
    private final int voter;
    private final List<Promise> promises = new ArrayList<>();
    private final Set<Long> releasedTerms = new HashSet<>();
    private final Set<Holder> dead = new HashSet<>();

    public record Holder(int node, long incarnation) {}

    private static final class Promise {
      private final long term;
      private Holder holder;
      private long untilNanos;

      private Promise(long term, Holder holder, long untilNanos) {
        this.term = term;
        this.holder = holder;
        this.untilNanos = untilNanos;
      }
    }

    public PromiseBook(Roster roster, int voter) {
      this.roster = roster;
      this.voter = voter;
    }

    /**
     * The voter promises the holder of a term to help nobody else until then. Within a term a
     * promise only grows; one that was void before it was sent is none.
     */
    public void promised(Holder holder, long term, long nowNanos, long untilNanos) {
      if (isVoid(term, holder)) {
        return;
      }
      promises.removeIf(promise -> promise.untilNanos - nowNanos <= 0);
      for (Promise promise : promises) {
        if (promise.term == term) {
          promise.holder = holder;
          promise.untilNanos =
              untilNanos - promise.untilNanos > 0 ? untilNanos : promise.untilNanos;
          return;
        }
      }
      promises.add(new Promise(term, holder, untilNanos));
    }

    public void released(long term) {
      promises.removeIf(promise -> promise.term == term);
      releasedTerms.add(term);
    }

    /** The voter has proof that a process is dead: it acts in no term any more. */
    public void died(Holder process) {
      promises.removeIf(promise -> promise.holder.equals(process));
      dead.add(process);
    }

    /** Whether a promise need not be kept: it was released, or its holder is proved to be dead. */
    public boolean isVoid(long term, Holder holder) {
      return releasedTerms.contains(term) || dead.contains(holder);
    }

    /**
     * A record is durable that says how long the voter's longest promise is. After a restart that
     * is taken to be outstanding from then on, so that it must reach as far as any that is.
     */
    public void stores(long longestNanos, long nowNanos) {
      for (Promise promise : promises) {
        if (promise.untilNanos - nowNanos > longestNanos) {
          throw new Violation(
              Invariant.PROMISE_IS_REMEMBERED,
              "%s stores %d ns as its longest promise, but owes %s another %d ns"
                  .formatted(
                      roster.id(voter),
                      longestNanos,
                      roster.id(promise.holder.node()),
                      promise.untilNanos - nowNanos));
        }
      }
    }

    public long remainingToOthers(Holder candidate, long nowNanos) {
      long remaining = 0;
      for (Promise promise : promises) {
        if (!promise.holder.equals(candidate)) {
          remaining = Math.max(remaining, promise.untilNanos - nowNanos);
        }
      }
      return remaining;
    }

    /**
     * The voter tells a candidate how much of its promises to others remained when it was asked.
     * What it promised later it promised to somebody who waits for this candidate.
     */
    public void reports(long remainingNanos, long promisedNanos) {
      if (promisedNanos > remainingNanos) {
        throw new Violation(
            Invariant.PROMISE_IS_REPORTED,
            "%s reports %d ns as remaining, but had promised others another %d ns"
                .formatted(roster.id(voter), remainingNanos, promisedNanos));
      }
    }
  }
}
