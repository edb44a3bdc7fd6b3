/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.ElectionSettings;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Input;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/**
 * The elections of a process take turns to look for a leader. If hundreds did so at once, answers
 * would come too late, and so would the heartbeats of those that have a leader.
 *
 * <p>The elections in which this member is preferred go first. The others wait while their
 * preferred members are being elected. So most questions are never asked, and each member gets its
 * share.
 */
final class Campaigns {

  /** With more for each processor, the heartbeats of other elections come late. */
  static final int MOST = 2 * Runtime.getRuntime().availableProcessors();

  /** Successors of a leader that is gone need fewer writes and messages, and run warm code. */
  private static final int MOST_SUCCESSORS = 3 * MOST;

  /**
   * One of so many turns is for the others, since preferred members may ask in vain without end.
   */
  private static final int OTHERS_PART = 16;

  private final Host host;

  /** The turns that wait, by whether this member is preferred in their elections. */
  private final Queue<Turn> preferred = new ConcurrentLinkedQueue<>();

  private final Queue<Turn> others = new ConcurrentLinkedQueue<>();

  /** When one of the others last found its preferred member elected. */
  private volatile OptionalLong sparedNanos = OptionalLong.empty();

  /** They belong to many elections, and the fault of one must not reach another. */
  private final Steps steps;

  /** Made before it is needed: an election waits for it when a leader is lost. */
  private final Runnable beginning = this::beginNext;

  // Used within steps alone.

  private final Set<Turn> underWay = new HashSet<>();
  private long begun;
  private boolean timed;

  Campaigns(Host host) {
    this.host = host;
    steps = new Steps(host, MemberLog.ofNobody());
  }

  private void beginNext() {
    while (true) {
      Queue<Turn> waiting = isAnotherNext() ? others : preferred;
      Turn next = waiting.peek();
      if (next == null || underWay.size() >= (next.succeeds ? MOST_SUCCESSORS : MOST)) {
        return;
      }
      begun++;
      underWay.add(waiting.remove());
      next.electionSteps.take(next.beginning);
    }
  }

  private boolean isAnotherNext() {
    Turn other = others.peek();
    if (other == null) {
      return false;
    }
    OptionalLong spared = sparedNanos;
    long heldNanos =
        spared.isEmpty() ? 0 : spared.getAsLong() + other.shortestNanos - System.nanoTime();
    if (heldNanos > 0 && !timed) {
      timed = true;
      host.after(heldNanos, () -> steps.take(this::lookAgain));
    }
    return heldNanos <= 0 && (preferred.isEmpty() || begun % OTHERS_PART == 0);
  }

  private void lookAgain() {
    timed = false;
    beginNext();
  }

  /**
   * The turn of one election, from its questions until the first answer to its new leader. Used
   * within its steps.
   */
  final class Turn {

    private final Steps electionSteps;
    private final long shortestNanos;
    private final long longestNanos;
    private final BooleanSupplier questions;
    private final Runnable beginning = this::begin;
    private final Runnable ending = this::free;
    private boolean waits;
    private boolean succeeds;
    private volatile boolean taken;

    /** Whether the turn has brought a leader whose heartbeats have no answer yet. */
    private volatile boolean leads;

    private boolean answered;
    private volatile long sinceNanos;

    /** Takes what asks the questions when the turn comes, and says whether there were any. */
    Turn(Steps steps, ElectionSettings settings, BooleanSupplier questions) {
      electionSteps = steps;
      shortestNanos = settings.timing().minElectionTimeout().toNanos();
      longestNanos = settings.timing().maxElectionTimeout().toNanos();
      this.questions = questions;
    }

    boolean isTaken() {
      return taken;
    }

    /** Takes whether no member is preferred to this one, and whether its leader is gone. */
    void await(boolean isPreferred, boolean leaderIsGone) {
      if (!waits) {
        succeeds = leaderIsGone;
        waits = true;
        (isPreferred ? preferred : others).add(this);
        steps.take(Campaigns.this.beginning);
      }
    }

    /** The preferred member was elected while this one waited. Its process has more to win. */
    void spared() {
      sparedNanos = OptionalLong.of(System.nanoTime());
    }

    private void begin() {
      waits = false;
      taken = true;
      answered = false;
      sinceNanos = System.nanoTime();
      if (!questions.getAsBoolean()) {
        end();
        return;
      }
      long since = sinceNanos;
      host.after(longestNanos, () -> endIfBegun(since));
    }

    /** Without a step of the election, which may stand still. */
    private void endIfBegun(long atNanos) {
      if (atNanos == sinceNanos) {
        end();
      }
    }

    /** Whether the answers to its questions are awaited. Asking again would take longer. */
    boolean isPending() {
      return taken && !answered && System.nanoTime() - sinceNanos < shortestNanos;
    }

    /**
     * An answer or a failure has come. A refusal ends the turn. So does a failure, but not while
     * others may answer: they can elect this member without the lost one.
     */
    void answered(Input result, boolean othersMayAnswer) {
      if (result instanceof Input.CallFailed && othersMayAnswer) {
        return;
      }
      answered = true;
      if (!(result instanceof Input.ReplyReceived received) || !received.reply().granted()) {
        end();
      }
    }

    /** This member leads. Its turn goes on until a peer has answered its first heartbeat. */
    void won() {
      if (taken) {
        leads = true;
        taken = false;
      }
    }

    void heartbeatAnswered() {
      if (leads) {
        end();
      }
    }

    /** Lets others begin. */
    void end() {
      if (taken || leads) {
        taken = false;
        leads = false;
        steps.take(ending);
      }
    }

    /** Unless it has begun anew. */
    private void free() {
      if (!taken && underWay.remove(this)) {
        beginNext();
      }
    }
  }
}
