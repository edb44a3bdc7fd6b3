/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static java.util.Objects.requireNonNull;

/**
 * A member's liveness and readiness, for health probes from a supervisor such as Kubernetes: see
 * {@link Election#health()}.
 *
 * <p>A member is <b>live</b> unless it has failed or has been closed. A member that is not live
 * never recovers by itself and must be restarted. Never restart a member merely because there is no
 * leader: a restart may delay the election.
 *
 * <p>A member is <b>ready</b> if it is the active leader or follows a leader, with the exceptions
 * in the table. A task or job that fails or blocks does not itself change the condition. The detail
 * mentions {@linkplain TaskStatus#failing() failing} work, and {@linkplain Election#schedule
 * scheduled jobs} that are stuck, or that have long been waiting for a former leader's run.
 *
 * <table>
 * <caption>The conditions of a member</caption>
 * <thead><tr><th scope="col">when</th><th scope="col">condition</th><th scope="col">live</th>
 *   <th scope="col">ready</th></tr></thead>
 * <tbody>
 * <tr><th scope="row">before {@link ElectionBuilder#start()} has returned:
 * there is no {@link Election} yet, and a program reports {@link #NOT_STARTED}</th>
 *   <td>{@link Condition#NOT_STARTED}</td><td>yes</td><td>no</td></tr>
 * <tr><th scope="row">the member is joining and no leader has added it yet, or it is a persistent
 *     member that follows a leader whose configuration does not list it, or it is still
 *     discovering the initial members, or it is an initial voter that knows the leader but has
 *     not yet received a configuration from a leader</th>
 *   <td>{@link Condition#JOINING}</td><td>yes</td><td>no</td></tr>
 * <tr><th scope="row">the member follows a leader, but has lost its state directory and thus its
 *     vote, and must be removed and added again</th>
 *   <td>{@link Condition#JOINING}</td><td>yes</td><td>no</td></tr>
 * <tr><th scope="row">no leader is known, for example during an election, or while the
 *     initial members disagree</th>
 *   <td>{@link Condition#NO_LEADER}</td><td>yes</td><td>no</td></tr>
 * <tr><th scope="row">other members report a leader, but this member has accepted no heartbeat
 *     for several election timeouts</th>
 *   <td>{@link Condition#LEADER_UNHEARD}</td><td>yes</td><td>no</td></tr>
 * <tr><th scope="row">the member was elected and is not active yet, or is handing over; or the
 *     member is an ineligible replica that leads only to change the members</th>
 *   <td>{@link Condition#LEADER_NOT_ACTIVE}</td><td>yes</td><td>no</td></tr>
 * <tr><th scope="row">the member follows a leader, as a voter or as an observer</th>
 *   <td>{@link Condition#WELL}</td><td>yes</td><td>yes</td></tr>
 * <tr><th scope="row">the member is the active leader</th>
 *   <td>{@link Condition#WELL}</td><td>yes</td><td>yes</td></tr>
 * <tr><th scope="row">after a failure</th>
 *   <td>{@link Condition#FAILED}</td><td>no</td><td>no</td></tr>
 * <tr><th scope="row">after {@link Election#close()}, unless the member has failed</th>
 *   <td>{@link Condition#CLOSED}</td><td>no</td><td>no</td></tr>
 * </tbody>
 * </table>
 *
 * <p>Immutable; no component is null.
 *
 * @param condition the reason, as a constant
 * @param detail a human-readable reason, with advice if there is any
 * @since 0.1
 */
public record ElectionHealth(Condition condition, String detail) {

  /** The health of a member that the program has not started yet. */
  public static final ElectionHealth NOT_STARTED =
      new ElectionHealth(Condition.NOT_STARTED, "the member has not been started yet");

  /** Creates an instance; no component may be null. */
  public ElectionHealth {
    requireNonNull(condition, "condition");
    requireNonNull(detail, "detail");
  }

  /**
   * Returns whether the member is live: it has neither failed nor been closed.
   *
   * @return false if the condition is {@link Condition#FAILED} or {@link Condition#CLOSED}
   */
  public boolean live() {
    return condition != Condition.FAILED && condition != Condition.CLOSED;
  }

  /**
   * Returns whether the member is ready: it is the active leader or follows a leader. The table in
   * {@link ElectionHealth} lists the exceptions, such as a voter that has lost its state directory.
   *
   * @return true if the condition is {@link Condition#WELL}
   */
  public boolean ready() {
    return condition == Condition.WELL;
  }

  /**
   * The possible health conditions of a member. The table in {@link ElectionHealth} explains each
   * condition.
   *
   * @since 0.1
   */
  public enum Condition {
    /** The member has not been started. */
    NOT_STARTED,
    /**
     * The member has not finished joining a cluster, or has lost its stored vote and must join
     * again.
     */
    JOINING,
    /** No leader is known to the member. */
    NO_LEADER,
    /**
     * Other members report a leader, but this member has accepted no heartbeat for several election
     * timeouts.
     */
    LEADER_UNHEARD,
    /** This member was elected but is not active, for example because it is handing over. */
    LEADER_NOT_ACTIVE,
    /** The member is ready. */
    WELL,
    /** The member has failed: see {@link ElectionStatus#failure()}. */
    FAILED,
    /** The member was closed. */
    CLOSED
  }
}
