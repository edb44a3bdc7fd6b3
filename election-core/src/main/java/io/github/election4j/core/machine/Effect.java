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
 * An action for the driver, which starts effects in list order, and those of one step before those
 * of the next. No effect blocks. The machine holds back an effect that depends on a write, and
 * emits it in a later step.
 */
public sealed interface Effect {

  /**
   * Starts to make a record durable. The driver reports the result as {@link Input.RecordDurable}
   * or {@link Input.Failed}. One write is in flight at a time.
   */
  record Persist(VoteRecord record) implements Effect {}

  /** Replies to a request of this step or of an earlier one. */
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

  /** Shows the node's state to readers that take no lock. */
  record Publish(NodeView view) implements Effect {}

  /**
   * Ends all repetitions of this leader's heartbeats, so that no confirmation renews a later view.
   * It comes with the loss of the lease, and before a new configuration is published or sent
   * (design, section 4 rule 16, Repetition).
   */
  record StopRepeating() implements Effect {}

  /** Notifies the listeners. */
  record Announce(ElectionEvent event, Cause cause, String topic) implements Effect {

    /**
     * For any event but a warning. Only a warning has a {@code topic}, by which the log counts it.
     */
    public Announce(ElectionEvent event, Cause cause) {
      this(event, cause, "");
    }

    /** For an event without a cause. */
    public Announce(ElectionEvent event) {
      this(event, Cause.NONE);
    }
  }

  /** A reply was refused, because no correct member sends it. */
  record ReplyRefused(Refusal refusal) implements Effect {}

  /**
   * Ends the tasks of a leadership for a hand-over, and returns {@link Input.TasksEnded}, or {@link
   * Input.TasksOverran} when the grace is over. After any other loss {@link Publish} interrupts the
   * tasks, and nothing waits for them.
   */
  record EndTasks(long term) implements Effect {}

  /** The result of a hand-over after {@link Input.ResignRequested}. */
  record HandOverEnded(HandOverOutcome outcome, String detail) implements Effect {}

  enum HandOverOutcome {
    /**
     * The successor campaigns with this node's release. {@code LeaderElected} tells when it has
     * won.
     */
    RELEASED,
    /** This node does not lead. */
    NOT_LEADER,
    /**
     * No member can take over, or not the named one. The leader leads on, or its lease runs out.
     */
    NO_SUCCESSOR,
    /** A task did not end in time. Nothing was released, and the lease runs out. */
    TASKS_OVERRAN
  }

  /** The progress of a change of members after {@link Input.MembersProposed}. */
  record MembersProgress(MembersOutcome outcome, String detail, Optional<String> successor)
      implements Effect {

    /** Without a successor. */
    public MembersProgress(MembersOutcome outcome, String detail) {
      this(outcome, detail, Optional.empty());
    }
  }

  enum MembersOutcome {
    /** A quorum has confirmed one step, and more follow. */
    STEP_CONFIRMED,
    /** The wanted members are in force and confirmed. */
    DONE,
    /** Only the removal of this leader is left. It hands over, and its successor does the rest. */
    LEFT_TO_SUCCESSOR,
    /**
     * This node does not lead, or has lost its leadership half-way. Its view shows the present
     * members.
     */
    NOT_LEADER,
    /** The wanted members break a rule. Nothing was changed. */
    REFUSED
  }
}
