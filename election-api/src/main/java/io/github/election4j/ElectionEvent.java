/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An event that a member reports to its {@linkplain ElectionListener listeners}.
 *
 * <p>{@link Started} is a member's first event and {@link Stopped} its last. Between two {@link
 * LeadershipGained} events there is always one {@link LeadershipLost} event. Events are immutable;
 * no component is null.
 *
 * @since 0.1
 */
public sealed interface ElectionEvent {

  /**
   * Returns the term that the event concerns. This is the member's term when the event happened,
   * unless the event's documentation says otherwise.
   *
   * @return the term, at least 0
   */
  long term();

  /**
   * The member has started.
   *
   * @param term the stored term; 0 on the first start
   * @param role {@link Role#FOLLOWER} or {@link Role#OBSERVER}
   * @since 0.1
   */
  record Started(long term, Role role) implements ElectionEvent {

    /** Creates an instance; no component may be null. */
    public Started {
      requireNonNull(role, "role");
    }
  }

  /**
   * The member's role changed.
   *
   * @param term the term in which the old role ended, or the candidate's new term if the new role
   *     is {@link Role#CANDIDATE}. If another member's higher term caused the change, that term
   *     begins afterwards
   * @param from the old role
   * @param to the new role
   * @param reason a human-readable reason
   * @param votes the ids of the voters that elected this leader, including the leader itself; empty
   *     if the new role is not leader
   * @since 0.1
   */
  record RoleChanged(long term, Role from, Role to, String reason, List<String> votes)
      implements ElectionEvent {

    /** Creates an instance with a copy of the list; no component may be null. */
    public RoleChanged {
      requireNonNull(from, "from");
      requireNonNull(to, "to");
      requireNonNull(reason, "reason");
      votes = List.copyOf(votes);
    }

    /**
     * Creates the event for a change to a role other than leader.
     *
     * @param term as in {@link RoleChanged}
     * @param from the old role
     * @param to the new role
     * @param reason a human-readable reason
     */
    public RoleChanged(long term, Role from, Role to, String reason) {
      this(term, from, to, reason, List.of());
    }
  }

  /**
   * The member has learned of a new leader, or has lost its leader. A new leader has been elected,
   * but may not be active yet. The event is repeated for the same leader if that leader's address
   * becomes known or changes.
   *
   * @param term the term
   * @param leader the new leader; empty if no leader is known
   * @since 0.1
   */
  record LeaderElected(long term, Optional<Leader> leader) implements ElectionEvent {

    /** Creates an instance; no component may be null. */
    public LeaderElected {
      requireNonNull(leader, "leader");
    }
  }

  /**
   * This member has become the active leader.
   *
   * @param term the term of this leadership: the fencing token
   * @since 0.1
   */
  record LeadershipGained(long term) implements ElectionEvent {}

  /**
   * This member has stopped being the active leader. Every {@link LeadershipGained} event is
   * followed by this event before the next {@code LeadershipGained}, and this event is never
   * dropped. By the time this event is delivered, {@link Leadership#isValid()} is false and the
   * tasks have been interrupted. During a hand-over, however, {@linkplain Election#schedule
   * scheduled jobs}, calls to {@link Election#runJobIfLeader} and the tasks that are inside such
   * calls may still be running without an interrupt, so do not close their resources in response to
   * this event.
   *
   * @param term the term of the lost leadership
   * @param reason a human-readable reason
   * @since 0.1
   */
  record LeadershipLost(long term, String reason) implements ElectionEvent {

    /** Creates an instance; no component may be null. */
    public LeadershipLost {
      requireNonNull(reason, "reason");
    }
  }

  /**
   * A task or job is still running after the loss of leadership, and has exceeded its grace period.
   * A hand-over does not release the lease while that task or job is running.
   *
   * @param term the term in which the task started
   * @param overrun the time since the grace period began
   * @since 0.1
   */
  record TaskOverrun(long term, Duration overrun) implements ElectionEvent {

    /** Creates an instance; no component may be null. */
    public TaskOverrun {
      requireNonNull(overrun, "overrun");
    }
  }

  /**
   * This member has adopted a new configuration. The list of members can be the same as before, for
   * example because each new leader gives the configuration a new id.
   *
   * @param term the member's term
   * @param configurationId the id of the configuration, as {@code term.version}
   * @param members the members of the configuration
   * @since 0.1
   */
  record MembersChanged(long term, String configurationId, List<Member> members)
      implements ElectionEvent {

    /** Creates an instance with a copy of the list; no component may be null. */
    public MembersChanged {
      requireNonNull(configurationId, "configurationId");
      members = List.copyOf(members);
    }
  }

  /**
   * A quorum has confirmed a configuration: this leader has finished one step of a membership
   * change.
   *
   * @param term the leader's term
   * @param configurationId the id of the configuration, as {@code term.version}
   * @since 0.1
   */
  record MembersConfirmed(long term, String configurationId) implements ElectionEvent {

    /** Creates an instance; no component may be null. */
    public MembersConfirmed {
      requireNonNull(configurationId, "configurationId");
    }
  }

  /**
   * The member has detected a problem that requires an operator's attention.
   *
   * @param term the member's term
   * @param message the problem, with advice if there is any
   * @since 0.1
   */
  record Warning(long term, String message) implements ElectionEvent {

    /** Creates an instance; no component may be null. */
    public Warning {
      requireNonNull(message, "message");
    }
  }

  /**
   * Events were dropped because this listener was too slow. Events are dropped while 1,024 events
   * are queued for the listener. {@link LeadershipGained}, {@link LeadershipLost} and {@link
   * Stopped} are never dropped. Call {@link Election#status()} for the current state.
   *
   * @param term the term of the last dropped event
   * @param count the number of dropped events, at least 1
   * @since 0.1
   */
  record EventsLeftOut(long term, long count) implements ElectionEvent {}

  /**
   * The member has stopped taking part in elections. This is the last event.
   *
   * @param term the last term
   * @param failure the reason for a failure; empty if the member was closed
   * @since 0.1
   */
  record Stopped(long term, Optional<String> failure) implements ElectionEvent {

    /** Creates an instance; no component may be null. */
    public Stopped {
      requireNonNull(failure, "failure");
    }
  }
}
