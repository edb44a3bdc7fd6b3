/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.core.machine.Effect.HandOverOutcome;
import io.github.election4j.core.machine.ProgressTracker.Ack;
import io.github.election4j.core.machine.ProgressTracker.Arrival;
import io.github.election4j.core.machine.RoleState.Leader;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply.TimeoutNowReply;
import io.github.election4j.wire.PeerRequest.Release;
import io.github.election4j.wire.PeerRequest.TimeoutNow;
import io.github.election4j.wire.Verdict;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a leader hands over (thesis 3.10; design, section 4 rule 8, Hand-over). It stops being
 * active, its tasks end, and then it sends its release to a successor. Afterwards it lets others
 * lead for a while.
 *
 * <p><b>The successor</b> must hold the current configuration and have replied within the shortest
 * election timeout. {@link #bestSuccessor} chooses among such voters; a voter is near if the
 * configured lease tolerates its round trip. Without a successor, the tasks get their grace period,
 * and a resigning leader then starts an election in which it does not take part. A transfer to a
 * member that cannot lead changes nothing.
 *
 * <p><b>Rolling updates.</b> The member that joined last is preferred only if it has replied within
 * two heartbeat intervals. Replicas are ordered by their wall clocks at their starts, so a wrong
 * clock can cause extra hand-overs, but nothing worse. Other members are ordered by their first
 * replies to this leader. Such a member is preferred only when the longest lease has passed since
 * that reply, because it may owe a promise from before its restart. Only voters can be successors,
 * so the leadership moves again if all other voters are still to be replaced.
 *
 * <p><b>Yielding.</b> {@link #yieldToPriority} treats a silence of the shortest election timeout as
 * a gap. A new leader counts from zero, so the leadership moves at most once per {@code
 * yieldAfter}. No leader yields during a change of members. A preferred voter that replies to the
 * leader but cannot win causes an election each time. That happens if it cannot reach the other
 * voters, or has a higher {@code minimumQuorum}.
 */
final class HandOver {

  private static final String NO_SUCCESSOR =
      "no other member that may lead is reachable, so the lease was not handed over";

  private final RaftState state;
  private final StepDown stepDown;
  private final LeaderDuties duties;

  HandOver(RaftState state, StepDown stepDown, LeaderDuties duties) {
    this.duties = duties;
    this.state = state;
    this.stepDown = stepDown;
  }

  void onResignRequested(Optional<String> wanted, long nowNanos) {
    if (!(state.role() instanceof Leader leading)) {
      reportOutcome(HandOverOutcome.NOT_LEADER, state.notLeaderMessage());
      return;
    }
    if (leading.handOver().isInProgress()) {
      return;
    }
    if (!duties.isActiveOrCaretaker(leading, nowNanos)) {
      onNoSuccessorReady(leading, wanted, nowNanos);
      return;
    }
    awaitSuccessor(leading, wanted, nowNanos);
  }

  private void awaitSuccessor(Leader leading, Optional<String> wanted, long nowNanos) {
    // A staged configuration must become durable first, which may outlast a heartbeat interval.
    long timeoutNanos =
        state.durable.isStaging()
            ? state.timing().handOverNanos()
            : state.timing().heartbeatNanos();
    state.updateRoleState(
        leading.with(HandOverProgress.requested(wanted, nowNanos + timeoutNanos)));
    tryToBegin(nowNanos);
  }

  /**
   * Restarts the deadline of a hand-over that has waited for the new configuration, which the
   * successor must still receive.
   */
  void onConfigured(long nowNanos) {
    if (state.role() instanceof Leader leading
        && leading.handOver().phase() == HandOverProgress.Phase.SUCCESSOR_CATCHING_UP) {
      awaitSuccessor(leading, leading.handOver().wanted(), nowNanos);
    }
  }

  /**
   * Begins the hand-over once a successor is ready. A new leader waits up to one heartbeat interval
   * for the replies to its first heartbeats. A staged configuration comes into force first, because
   * voters would refuse a successor with an older one.
   */
  void tryToBegin(long nowNanos) {
    if (!(state.role() instanceof Leader leading)
        || leading.handOver().phase() != HandOverProgress.Phase.SUCCESSOR_CATCHING_UP) {
      return;
    }
    HandOverProgress handOver = leading.handOver();
    boolean ready =
        !state.durable.isStaging() && bestSuccessor(leading, handOver, nowNanos).isPresent();
    if (ready) {
      endTasks(leading, "it hands over", nowNanos);
    } else if (NanoTime.isDue(handOver.deadlineNanos(), nowNanos)
        || !mayCatchUp(leading, handOver, nowNanos)) {
      onNoSuccessorReady(leading, handOver.wanted(), nowNanos);
    }
  }

  /** Gives up the lease, and keeps its promises alive while the tasks have their grace. */
  private void endTasks(Leader leading, String reason, long nowNanos) {
    backOff(nowNanos);
    long deadlineNanos = nowNanos + state.timing().handOverNanos();
    state.giveUp(leading, leading.handOver().endingTasks(deadlineNanos), Cause.RESIGNED, reason);
    state.emit(new Effect.EndTasks(state.term()));
  }

  private void onNoSuccessorReady(Leader leading, Optional<String> wanted, long nowNanos) {
    boolean active = leading.tenure().isActive(nowNanos);
    if (wanted.isPresent()) {
      state.updateRoleState(leading.with(HandOverProgress.NONE));
      reportOutcome(
          HandOverOutcome.NO_SUCCESSOR,
          refusalReason(wanted.get(), active, leading.tenure().stage()));
    } else if (active) {
      // An orderly end gives the tasks their grace, whether or not a member can take over.
      endTasks(leading, "it resigned, and no other voter can take over yet", nowNanos);
    } else {
      resignWithoutRelease(
          HandOverOutcome.NO_SUCCESSOR,
          leading.tenure().stage() == Tenure.Stage.ELECTED
              ? "this leader was not active yet, so it had no lease to hand over"
              : "this leader was no longer active, and no other member took over",
          nowNanos);
    }
  }

  private String refusalReason(String wanted, boolean active, Tenure.Stage stage) {
    if (active) {
      return "member '%s' cannot take over: it must be a reachable, eligible voter with a priority above 0 and the current configuration. The leader is unchanged"
          .formatted(wanted);
    }
    return stage == Tenure.Stage.ELECTED
        ? "this leader is not active yet; try again"
        : "this leader is no longer active; try again";
  }

  /**
   * Hands over to the voter of the highest priority, if {@code yieldAfter} is set (design, section
   * 6 rule 9, Return to the preferred member). The voter must have replied for that long without a
   * gap, so leadership does not follow a flapping member. A voter that has replied for half of that
   * time is waited for, so leadership moves once, not twice.
   */
  void yieldToPriority(long nowNanos) {
    long steadyNanos = state.settings.timing().yieldNanos();
    if (steadyNanos == 0
        || state.durable.isStaging()
        || !(state.role() instanceof Leader leading)
        || !leading.tenure().isActive(nowNanos)
        || leading.handOver().isInProgress()
        || leading.change().isInProgress()) {
      return;
    }
    int highest = state.member(state.self).map(ConfigurationMember::priority).orElse(0);
    Optional<String> preferred = Optional.empty();
    for (ConfigurationMember member : state.configuration().members()) {
      if (member.voter()
          && member.priority() > highest
          && state.isEligible(member.id())
          && isReady(leading, member.id(), nowNanos)
          && isSteady(leading, member.id(), nowNanos - steadyNanos / 2)) {
        highest = member.priority();
        preferred = Optional.of(member.id());
      }
    }
    if (preferred.isPresent() && isSteady(leading, preferred.get(), nowNanos - steadyNanos)) {
      onResignRequested(preferred, nowNanos);
    }
  }

  /**
   * Runs after every input, so also when a transfer has been refused meanwhile. An ineligible
   * replica resigns only on request: see {@link RaftState#isIneligibleReplica}. A caretaker that
   * has given up its lease cannot use it when it is eligible again, so it resigns too.
   */
  void resignIfIneligible(long nowNanos) {
    if (state.role() instanceof Leader leading
        && !state.isIneligibleReplica()
        && (!state.isEligible() || leading.tenure().stage() == Tenure.Stage.GIVEN_UP)) {
      onResignRequested(Optional.empty(), nowNanos);
    }
  }

  /** Whether a resignation would begin a hand-over now. */
  boolean canHandOver(Leader leading, long nowNanos) {
    return duties.isActiveOrCaretaker(leading, nowNanos) && hasSuccessor(leading, nowNanos);
  }

  /** Whether no hand-over is under way, and this leader will yield to no member. */
  boolean keepsLeading(Leader leading) {
    return !leading.handOver().isInProgress()
        && (state.settings.timing().yieldNanos() == 0 || Rank.position(state, state.self) == 0);
  }

  private static boolean isSteady(Leader leading, String peer, long sinceNanos) {
    return NanoTime.isDue(lastAck(leading, peer).steadySinceNanos(), sinceNanos);
  }

  boolean hasSuccessor(Leader leading, long nowNanos) {
    return bestSuccessor(leading, HandOverProgress.NONE, nowNanos).isPresent();
  }

  void onTasksEnded(long term, long nowNanos) {
    if (isWaitingForTasks(term)) {
      tryNextSuccessor(nowNanos);
    }
  }

  /**
   * If the tasks report nothing, the leader steps down after a deadline. It has given up its lease,
   * and while it is heard nobody else can become active.
   */
  void onTimer(long nowNanos) {
    if (state.role() instanceof Leader leading
        && leading.handOver().phase() == HandOverProgress.Phase.TASKS_ENDING
        && NanoTime.isDue(leading.handOver().deadlineNanos(), nowNanos)) {
      onTasksOverran(state.term(), nowNanos);
    }
  }

  /** Safety: a task may still act as the leader, so nothing is released and the lease runs out. */
  void onTasksOverran(long term, long nowNanos) {
    if (isWaitingForTasks(term)) {
      resignWithoutRelease(
          HandOverOutcome.TASKS_OVERRAN,
          "a task did not end within its grace period, so the next leader must wait for the lease"
              + " to expire",
          nowNanos);
    }
  }

  private boolean isWaitingForTasks(long term) {
    return state.term() == term
        && state.role() instanceof Leader leading
        && leading.handOver().phase() == HandOverProgress.Phase.TASKS_ENDING;
  }

  private void tryNextSuccessor(long nowNanos) {
    if (!(state.role() instanceof Leader leading)) {
      return;
    }
    Optional<String> successor = bestSuccessor(leading, leading.handOver(), nowNanos);
    if ((successor.isEmpty() || state.durable.isStaging())
        && state.isIneligibleReplica()
        && leading.handOver().tried().isEmpty()) {
      // The other voters may all be closing too, or lack a change of members that has just begun.
      state.updateRoleState(leading.with(HandOverProgress.NONE));
      return;
    }
    if (successor.isEmpty()) {
      resignWithoutRelease(
          HandOverOutcome.NO_SUCCESSOR,
          leading.handOver().tried().isEmpty()
              ? NO_SUCCESSOR
              : "no successor took over; the others elect a leader when the lease has expired",
          nowNanos);
      return;
    }
    state.updateRoleState(leading.with(leading.handOver().trying(successor.get())));
    // Safety: local readers must see the end of the lease before the release is sent.
    state.publishChanges();

    Release release = new Release(state.self, state.term());
    state.emit(
        new Effect.Call(
            successor.get(),
            new TimeoutNow(state.header(state.nextRound()), release, leading.change().wanted()),
            0));
  }

  void onReply(String peer, TimeoutNowReply reply, long nowNanos) {
    if (!isWaitingFor(peer)) {
      return;
    }
    if (reply.granted()) {
      // Stepping down also reports the outcome of the hand-over and of a pending reconfiguration.
      backOff(nowNanos);
      stepDown.stepDown(nowNanos, Cause.RESIGNED, "it resigned: '%s' takes over".formatted(peer));
      return;
    }
    if (state.replica
        && reply.header().verdict() == Verdict.NOT_ELIGIBLE
        && state.role() instanceof Leader leading) {
      state.setEligible(peer, false);
      state.updateRoleState(leading.with(leading.handOver().refusedBy(peer)));
    }
    tryNextSuccessor(nowNanos);
  }

  void onFailure(String peer, TimeoutNow request, long nowNanos) {
    if (isWaitingFor(peer) && request.header().term() == state.term()) {
      tryNextSuccessor(nowNanos);
    }
  }

  private boolean isWaitingFor(String peer) {
    return state.role() instanceof Leader leading
        && leading.handOver().phase() == HandOverProgress.Phase.RELEASED
        && leading.handOver().tried().contains(peer);
  }

  /**
   * Picks by priority, then a near member, then the latest to join, then the newest granted round,
   * then the shortest round trip (design, section 6 rule 6, Orderly end).
   */
  private Optional<String> bestSuccessor(Leader leading, HandOverProgress handOver, long nowNanos) {
    // With stretched times, a member that has replied recently may have hung for seconds.
    MachineSettings.Timing configured = state.settings.timing();
    long promptNanos =
        configured.minElectionNanos()
            + state.timing().heartbeatNanos()
            - configured.heartbeatNanos();
    return possibleSuccessors(handOver)
        .filter(member -> isReady(leading, member.id(), nowNanos))
        .max(
            Comparator.comparing(
                    (ConfigurationMember member) ->
                        leading.progress().hasAckedWithin(promptNanos, member.id(), nowNanos))
                .thenComparingInt(ConfigurationMember::priority)
                // A distant member gets plain heartbeats, so its round is the newest.
                .thenComparing(
                    member ->
                        !state.settings.isDistant(
                            lastAck(leading, member.id()).distanceNanos(),
                            state.settings.promiseNanos()))
                .thenComparingLong(member -> joinOrder(leading, member.id(), nowNanos))
                .thenComparingLong(member -> lastAck(leading, member.id()).round().number())
                .thenComparingLong(member -> -lastAck(leading, member.id()).roundTripNanos()))
        .map(ConfigurationMember::id);
  }

  /**
   * Higher for a member that has joined later. A rolling update has already replaced that member,
   * so the leadership need not move again. It is 0 or less for a member that might not take over at
   * once.
   *
   * <p>A replica's incarnation is its wall clock at its start, so it also orders the replicas that
   * joined before this leader's election. Other members count their own starts, so only an arrival
   * under this leader tells anything.
   */
  private long joinOrder(Leader leading, String peer, long nowNanos) {
    // One reply may be under way, but a member that has missed two heartbeats may have hung.
    if (!leading.progress().hasAckedWithin(2 * state.timing().heartbeatNanos(), peer, nowNanos)) {
      return 0;
    }
    Arrival arrival = lastAck(leading, peer).arrival();
    if (state.replica) {
      return arrival.incarnation();
    }
    long afterElectionNanos = arrival.firstReplyNanos() - leading.tenure().start().electedAtNanos();
    boolean wasPresent = afterElectionNanos < state.settings.timing().minElectionNanos();
    // A restarted member waits for the promise that it assumes, which no release voids.
    boolean mayOwePromise = nowNanos - arrival.firstReplyNanos() < state.settings.maxPromiseNanos();
    return wasPresent ? 0 : mayOwePromise ? -1 : afterElectionNanos;
  }

  /**
   * Whether a successor may yet become ready: it has replied recently, or the leader is in its
   * first heartbeat interval and cannot know.
   */
  private boolean mayCatchUp(Leader leading, HandOverProgress handOver, long nowNanos) {
    boolean isNew =
        nowNanos - leading.tenure().start().electedAtNanos() < state.timing().heartbeatNanos();
    // If the times have just shrunk, the latest reply is as old as a stretched interval.
    long recentNanos =
        state.timing().minElectionNanos()
            + state.settings.ceiling().heartbeatNanos()
            - state.timing().heartbeatNanos();
    return possibleSuccessors(handOver)
        .anyMatch(
            member ->
                isNew || leading.progress().hasAckedWithin(recentNanos, member.id(), nowNanos));
  }

  private Stream<ConfigurationMember> possibleSuccessors(HandOverProgress handOver) {
    return state.configuration().members().stream()
        .map(state::withDeclaredPriority)
        .filter(member -> member.mayLead() && !member.id().equals(state.self))
        .filter(member -> state.isEligible(member.id()))
        .filter(member -> handOver.wanted().map(member.id()::equals).orElse(true))
        .filter(member -> !handOver.tried().contains(member.id()));
  }

  private boolean hasRepliedRecently(Leader leading, String peer, long nowNanos) {
    return leading.progress().hasAckedWithin(state.timing().minElectionNanos(), peer, nowNanos);
  }

  /**
   * Whether a member has replied recently and holds the current configuration. Voters would refuse
   * a candidate with an older one.
   */
  boolean isReady(Leader leading, String peer, long nowNanos) {
    return hasRepliedRecently(leading, peer, nowNanos)
        && leading.progress().isHeldBy(peer, state.configuration().id());
  }

  private static Ack lastAck(Leader leading, String peer) {
    return leading.progress().ackOf(peer).orElseThrow();
  }

  /** Steps down, and does not campaign in the next election. */
  private void resignWithoutRelease(HandOverOutcome outcome, String detail, long nowNanos) {
    if (state.role() instanceof Leader leading) {
      state.updateRoleState(leading.with(HandOverProgress.NONE));
    }
    backOff(nowNanos);
    stepDown.stepDown(nowNanos, Cause.RESIGNED, "it resigned: " + detail);
    reportOutcome(outcome, detail);
  }

  /** Lets another member win the next election. A sole voter would only prolong the outage. */
  private void backOff(long nowNanos) {
    if (!state.isSoleVoter()) {
      state.setHolds(state.holds().backOffUntil(nowNanos + 2 * state.timing().maxElectionNanos()));
    }
  }

  private void reportOutcome(HandOverOutcome outcome, String detail) {
    state.emit(new Effect.HandOverEnded(outcome, detail));
  }
}
