/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.ElectionCounters.Refusal;
import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.VoteRecord;
import java.util.Optional;

/**
 * An action that {@link ElectionMachine} asks its driver to perform. The driver starts the effects
 * of a step in list order, and before any effect of the next step. No effect blocks. If an effect
 * depends on a write, the machine emits the effect in a later step, once the write is durable.
 */
public sealed interface Effect {

  /**
   * Starts writing a vote record to disk. The driver reports the result as {@link
   * Input.RecordDurable} or {@link Input.Failed}. Only one write is in flight at a time.
   */
  record Persist(VoteRecord record) implements Effect {}

  /**
   * Replies to the {@link Input.RequestReceived} with the same {@code number}, which may have
   * arrived in an earlier step.
   */
  record Respond(long number, PeerReply reply) implements Effect {}

  /**
   * Sends a request. The driver reports the result as {@link Input.ReplyReceived} or {@link
   * Input.CallFailed}. A {@code timeoutNanos} of 0 means the default timeout.
   */
  record Call(String peer, PeerRequest request, long timeoutNanos) implements Effect {}

  /**
   * Sends a request to a process outside the configuration. The driver reports a reply as {@link
   * Input.ReplyReceived}, and does not report a failure.
   */
  record CallNonMember(Member peer, PeerRequest request, long timeoutNanos) implements Effect {}

  /** Requests {@link Input.TimerFired} at {@code atNanos}, replacing any earlier request. */
  record ArmTimer(long atNanos) implements Effect {}

  /** Publishes the node's state to readers that take no lock. */
  record Publish(NodeView view) implements Effect {}

  /**
   * Stops the transport from repeating this leader's heartbeats, so that confirmations of those
   * heartbeats cannot renew the lease in a later {@link NodeView}. Emitted when the lease is lost,
   * when the promise changes its length, and before a new configuration is published or sent
   * (design, section 4 rule 16, Repetition). The driver may answer with {@link Input.LeaseRenewed}.
   */
  record StopRepeating() implements Effect {}

  /** Notifies the listeners. */
  record Announce(ElectionEvent event, Cause cause, String topic) implements Effect {

    /**
     * Announces an event that is not a warning. The {@code topic} is empty, because the log uses it
     * only to count repeated warnings.
     */
    public Announce(ElectionEvent event, Cause cause) {
      this(event, cause, "");
    }

    /** Announces an event with {@link Cause#NONE}. */
    public Announce(ElectionEvent event) {
      this(event, Cause.NONE);
    }
  }

  /**
   * Reports that this node has discarded a peer's reply, for the reason given by {@code refusal}.
   */
  record ReplyRefused(Refusal refusal) implements Effect {}

  /**
   * Asks the driver to end the leader's tasks for a hand-over. The driver reports {@link
   * Input.TasksEnded}, or {@link Input.TasksOverran} if the grace period expires first. When
   * leadership is lost in any other way, {@link Publish} interrupts the tasks, and nothing waits
   * for them to end.
   */
  record EndTasks(long term) implements Effect {}

  /** The result of a hand-over after {@link Input.ResignRequested}. */
  record HandOverEnded(HandOverOutcome outcome, String detail) implements Effect {}

  enum HandOverOutcome {
    /**
     * This node has released its lease, and the successor is campaigning. A {@code LeaderElected}
     * event follows when the successor has won.
     */
    RELEASED,
    /** This node does not lead. */
    NOT_LEADER,
    /**
     * No member can take over, or the requested successor cannot. The leader either continues to
     * lead, or steps down and lets its lease expire.
     */
    NO_SUCCESSOR,
    /**
     * A task did not end within its grace period. The lease was not released, so the next leader
     * must wait for it to expire.
     */
    TASKS_OVERRAN
  }

  /** The progress of a change of members after {@link Input.MembersProposed}. */
  record MembersProgress(MembersOutcome outcome, String detail, Optional<String> successor)
      implements Effect {

    public MembersProgress(MembersOutcome outcome, String detail) {
      this(outcome, detail, Optional.empty());
    }
  }

  enum MembersOutcome {
    /** A quorum has confirmed one step of the membership change, and more steps follow. */
    STEP_CONFIRMED,
    /** The requested members are in effect, and a quorum has confirmed them. */
    DONE,
    /**
     * Only the removal of this leader remains. The leader hands over, and its successor completes
     * the membership change.
     */
    LEFT_TO_SUCCESSOR,
    /**
     * This node is not the leader, or lost its leadership during the membership change. The node's
     * {@link NodeView} contains the current members.
     */
    NOT_LEADER,
    /** The requested member list is invalid. Nothing was changed. */
    REFUSED
  }
}
