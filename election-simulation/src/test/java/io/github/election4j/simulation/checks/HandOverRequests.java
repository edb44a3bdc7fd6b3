/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import io.github.election4j.ElectionEvent;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Effect.HandOverOutcome;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerRequest;
import java.util.Optional;

/**
 * Compares how one process takes and gives up the leadership with what it was asked: {@link
 * Invariant#HANDS_OVER_AS_ASKED}, {@link Invariant#OUTCOME_IS_TRUE}, {@link
 * Invariant#RESET_ONLY_FORGETS} and {@link Invariant#WITNESS_NEVER_LEADS}.
 */
public final class HandOverRequests {

  private static final long NO_TERM = -1;

  /** A timer may be due for another reason, and each phase of a hand-over takes one of its own. */
  private static final int MAX_LATE_TIMERS = 3;

  /** A request without an outcome, which later requests share. */
  private static final class Pending {

    private final Optional<String> successor;
    private final long sinceNanos;

    /** Whether the request may have joined a hand-over that the leader had begun by itself. */
    private final boolean mayHaveJoined;

    /** Whether a resignation is among the requests, so that the leadership must end. */
    private boolean resigns;

    private int lateTimers;

    private Pending(Optional<String> successor, long sinceNanos, boolean mayHaveJoined) {
      this.successor = successor;
      this.sinceNanos = sinceNanos;
      this.mayHaveJoined = mayHaveJoined;
    }

    @Override
    public String toString() {
      return successor.map(id -> "a transfer to " + id).orElse("a resignation");
    }
  }

  private final String id;
  private final MemberRequests members;
  private final boolean yields;
  private final long handOverNanos;
  private final long longestNanos;

  private Optional<Pending> pending = Optional.empty();
  private boolean eligible = true;
  private long ineligibleTerm = NO_TERM;
  private long givenUpTerm = NO_TERM;
  private long releasedTerm = NO_TERM;

  public HandOverRequests(
      Roster roster, int node, MachineSettings settings, long rpcNanos, MemberRequests members) {
    this.id = roster.id(node);
    this.members = members;
    yields = settings.timing().yieldNanos() > 0;
    long electionNanos = settings.ceiling().maxElectionNanos();
    handOverNanos = settings.ceiling().handOverNanos();
    // The leader waits for a successor and for its tasks, and may then call each member in vain.
    longestNanos = 2 * handOverNanos + roster.size() * (rpcNanos + electionNanos);
  }

  /** Whether a leader with this view has a request or a reason to hand over. */
  public boolean mayHandOver(NodeView view) {
    return pending.isPresent() || hasOwnReason(view);
  }

  public void stepped(Step step) {
    switch (step.input()) {
      case Input.Started started -> eligible = started.eligible();
      case Input.EligibilityChanged changed -> eligible = changed.eligible();
      case Input.ResignRequested request -> requested(request.successor(), step);
      case Input.ResetRequested _ -> requireReset(step);
      default -> {}
    }
    ineligibleTerm = eligible ? ineligibleTerm : step.after().term();
    for (Effect effect : step.effects()) {
      switch (effect) {
        case Effect.EndTasks _ -> givesUp(step.after());
        case Effect.Call call when call.request() instanceof PeerRequest.TimeoutNow ->
            releasesTo(call.peer(), step.after());
        case Effect.HandOverEnded ended -> reports(ended.outcome(), step);
        case Effect.Announce announce
            when announce.event() instanceof ElectionEvent.LeadershipGained ->
            require(eligible, Invariant.INELIGIBLE_HANDS_OVER, "becomes active while ineligible");
        default -> {}
      }
    }
    pending.ifPresent(request -> requireInProgress(request, step));
    if (step.leads()) {
      requireMayLead(id, step.after());
    }
  }

  private void requested(Optional<String> successor, Step step) {
    if (pending.isEmpty()) {
      boolean mayJoin = step.led() && hasOwnReason(step.before());
      pending = Optional.of(new Pending(successor, step.nowNanos(), mayJoin));
    }
    pending.get().resigns |= successor.isEmpty();
  }

  private void requireReset(Step step) {
    NodeView after = step.after();
    boolean kept =
        after.term() == step.before().term()
            && after.cluster().configuration().equals(step.before().cluster().configuration());
    require(
        kept && !step.leads() && after.leader().isEmpty(),
        Invariant.RESET_ONLY_FORGETS,
        "is " + after);
  }

  private void givesUp(NodeView view) {
    givenUpTerm = view.term();
    require(mayHandOver(view), Invariant.HANDS_OVER_AS_ASKED, "gives up its lease unasked");
  }

  /** The leader is not eligible, must leave the members, or yields to a higher priority. */
  private boolean hasOwnReason(NodeView view) {
    Configuration configuration = view.cluster().configuration();
    int own = configuration.member(id).map(ConfigurationMember::priority).orElse(0);
    return ineligibleTerm == view.term()
        || members.wasAskedToLeave(id, view.term())
        || (yields
            && configuration.members().stream()
                .anyMatch(member -> member.voter() && member.priority() > own));
  }

  private void releasesTo(String peer, NodeView view) {
    releasedTerm = view.term();
    requireMayLead(peer, view);
    Optional<Pending> other =
        pending
            .filter(request -> !request.mayHaveJoined && !request.resigns)
            .filter(request -> !request.successor.equals(Optional.of(peer)));
    require(other.isEmpty(), Invariant.HANDS_OVER_AS_ASKED, "hands over to " + peer);
  }

  private void reports(HandOverOutcome outcome, Step step) {
    if (pending.isEmpty()) {
      return;
    }
    long term = step.before().term();
    boolean released = step.led() && releasedTerm == term;
    boolean isTrue =
        switch (outcome) {
          case RELEASED -> released && !step.leads();
          case NOT_LEADER, TASKS_OVERRAN -> !released && !step.leads();
          case NO_SUCCESSOR -> !step.leads() || (!pending.get().resigns && givenUpTerm != term);
        };
    require(isTrue, Invariant.OUTCOME_IS_TRUE, "reports " + outcome);
    pending = Optional.empty();
  }

  private void requireInProgress(Pending request, Step step) {
    // A resignation that has joined a transfer waits for a successor again when the transfer fails.
    long secondWaitNanos = request.successor.isPresent() && request.resigns ? handOverNanos : 0;
    boolean late = step.nowNanos() - request.sinceNanos > longestNanos + secondWaitNanos;
    request.lateTimers += late && step.input() instanceof Input.TimerFired ? 1 : 0;
    require(
        step.leads() && request.lateTimers < MAX_LATE_TIMERS,
        Invariant.OUTCOME_IS_TRUE,
        "reports no outcome");
  }

  private void requireMayLead(String member, NodeView view) {
    Configuration configuration = view.cluster().configuration();
    if (configuration.member(member).filter(ConfigurationMember::mayLead).isEmpty()) {
      throw new Violation(
          Invariant.WITNESS_NEVER_LEADS,
          "%s lets %s lead with %s".formatted(id, member, configuration));
    }
  }

  private void require(boolean holds, Invariant invariant, String found) {
    if (!holds) {
      throw new Violation(
          invariant, id + " " + found + pending.map(any -> " for " + any).orElse(""));
    }
  }
}
