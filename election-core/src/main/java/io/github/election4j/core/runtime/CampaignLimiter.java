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
final class CampaignLimiter {

  /** With more for each processor, the heartbeats of other elections come late. */
  static final int MAX_PERMITS = 2 * Runtime.getRuntime().availableProcessors();

  /** Successors of a leader that is gone need fewer writes and messages, and run warm code. */
  private static final int MOST_SUCCESSORS = 3 * MAX_PERMITS;

  /**
   * One of so many turns is for the others, since preferred members may ask in vain without end.
   */
  private static final int OTHERS_PART = 16;

  private final Host host;

  /** The turns that wait, by whether this member is preferred in their elections. */
  private final Queue<Permit> preferred = new ConcurrentLinkedQueue<>();

  private final Queue<Permit> others = new ConcurrentLinkedQueue<>();

  /** When one of the others last found its preferred member elected. */
  private volatile OptionalLong sparedNanos = OptionalLong.empty();

  /** They belong to many elections, and the fault of one must not reach another. */
  private final SerialExecutor executor;

  /** Made before it is needed: an election waits for it when a leader is lost. */
  private final Runnable beginning = this::beginNext;

  // Used within steps alone.

  private final Set<Permit> underWay = new HashSet<>();
  private long begun;
  private boolean timed;

  CampaignLimiter(Host host) {
    this.host = host;
    executor = new SerialExecutor(host, MemberLog.ofNobody());
  }

  private void beginNext() {
    while (true) {
      Queue<Permit> waiting = isAnotherNext() ? others : preferred;
      Permit next = waiting.peek();
      if (next == null || underWay.size() >= (next.succeeds ? MOST_SUCCESSORS : MAX_PERMITS)) {
        return;
      }
      begun++;
      underWay.add(waiting.remove());
      next.electionSteps.execute(next.beginning);
    }
  }

  private boolean isAnotherNext() {
    Permit other = others.peek();
    if (other == null) {
      return false;
    }
    OptionalLong spared = sparedNanos;
    long heldNanos =
        spared.isEmpty() ? 0 : spared.getAsLong() + other.shortestNanos - System.nanoTime();
    if (heldNanos > 0 && !timed) {
      timed = true;
      host.after(heldNanos, () -> executor.execute(this::lookAgain));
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
  final class Permit {

    private final SerialExecutor electionSteps;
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

    private boolean onPreVoteResult;
    private volatile long sinceNanos;

    /** Takes what asks the questions when the turn comes, and says whether there were any. */
    Permit(SerialExecutor executor, ElectionSettings settings, BooleanSupplier questions) {
      electionSteps = executor;
      shortestNanos = settings.timing().minElectionTimeout().toNanos();
      longestNanos = settings.timing().maxElectionTimeout().toNanos();
      this.questions = questions;
    }

    boolean isHeld() {
      return taken;
    }

    /** Takes whether no member is preferred to this one, and whether its leader is gone. */
    void request(boolean isPreferred, boolean leaderIsGone) {
      if (!waits) {
        succeeds = leaderIsGone;
        waits = true;
        (isPreferred ? preferred : others).add(this);
        executor.execute(CampaignLimiter.this.beginning);
      }
    }

    /** The preferred member was elected while this one waited. Its process has more to win. */
    void onPreferredElected() {
      sparedNanos = OptionalLong.of(System.nanoTime());
    }

    private void begin() {
      waits = false;
      taken = true;
      onPreVoteResult = false;
      sinceNanos = System.nanoTime();
      if (!questions.getAsBoolean()) {
        release();
        return;
      }
      long since = sinceNanos;
      host.after(longestNanos, () -> endIfBegun(since));
    }

    /** Without a step of the election, which may stand still. */
    private void endIfBegun(long atNanos) {
      if (atNanos == sinceNanos) {
        release();
      }
    }

    /** Whether the answers to its questions are awaited. Asking again would take longer. */
    boolean awaitsReplies() {
      return taken && !onPreVoteResult && System.nanoTime() - sinceNanos < shortestNanos;
    }

    /**
     * An answer or a failure has come. A refusal ends the turn. So does a failure, but not while
     * others may answer: they can elect this member without the lost one.
     */
    void onPreVoteResult(Input result, boolean othersMayAnswer) {
      if (result instanceof Input.CallFailed && othersMayAnswer) {
        return;
      }
      onPreVoteResult = true;
      if (!(result instanceof Input.ReplyReceived received) || !received.reply().granted()) {
        release();
      }
    }

    /** This member leads. Its turn goes on until a peer has answered its first heartbeat. */
    void onElected() {
      if (taken) {
        leads = true;
        taken = false;
      }
    }

    void onHeartbeatReply() {
      if (leads) {
        release();
      }
    }

    /** Lets others begin. */
    void release() {
      if (taken || leads) {
        taken = false;
        leads = false;
        executor.execute(ending);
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
