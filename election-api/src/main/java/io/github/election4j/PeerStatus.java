/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Optional;

/**
 * A member's view of another member (a peer), as part of {@link ElectionStatus}. A leader contacts
 * all members regularly. A follower that has a leader does not regularly contact the other members,
 * so the follower's view of its peers may be outdated even in a healthy cluster. Immutable; no
 * component is null.
 *
 * @param member the other member, with the address that requests are sent to
 * @param sinceContact the time since the last election message from the peer, such as a heartbeat
 *     or a reply; empty if none has been recorded
 * @param roundTrip how long the peer takes to reply; empty if it has not replied yet
 * @param trouble why the peer cannot help to elect a leader; empty if no reason is known
 * @since 0.1
 */
public record PeerStatus(
    Member member,
    Optional<Duration> sinceContact,
    Optional<RoundTrip> roundTrip,
    Optional<Trouble> trouble) {

  /** Creates an instance; no component may be null. */
  public PeerStatus {
    requireNonNull(member, "member");
    requireNonNull(sinceContact, "sinceContact");
    requireNonNull(roundTrip, "roundTrip");
    requireNonNull(trouble, "trouble");
  }

  /**
   * Returns whether the peer has replied and has no known problem. The result can be true for an
   * observer too, although an observer does not help to elect a leader.
   *
   * @return false if the peer has a known problem, or has not replied yet
   */
  public boolean isOfUse() {
    return roundTrip.isPresent() && trouble.isEmpty();
  }

  /**
   * The round-trip time of requests to the peer. The time can include the peer's disk write, for
   * example for a vote request or a heartbeat with a new configuration.
   *
   * @param latest the round-trip time of the latest request that was answered
   * @param smoothed a moving average in which each new answer has a weight of one eighth
   * @param worst the longest round-trip time in about the last minute; zero if the peer did not
   *     reply in that period
   * @since 0.1
   */
  public record RoundTrip(Duration latest, Duration smoothed, Duration worst) {

    /** Creates an instance; no component may be null. */
    public RoundTrip {
      requireNonNull(latest, "latest");
      requireNonNull(smoothed, "smoothed");
      requireNonNull(worst, "worst");
    }
  }

  /**
   * The reason why a peer cannot help to elect a leader.
   *
   * @param kind the reason, as a constant
   * @param detail a human-readable reason, with advice if there is any
   * @since 0.1
   */
  public record Trouble(Kind kind, String detail) {

    /** Creates an instance; no component may be null. */
    public Trouble {
      requireNonNull(kind, "kind");
      requireNonNull(detail, "detail");
    }
  }

  /**
   * The kinds of problem that a peer can have.
   *
   * @since 0.1
   */
  public enum Kind {
    /** The peer's address refuses connections. */
    REFUSED,
    /** The peer did not reply in time. */
    TIMED_OUT,
    /** The host name in the peer's address cannot be resolved. */
    UNKNOWN_NAME,
    /**
     * There is no route to the peer's host. An unreachable network is reported as {@link #OTHER}.
     */
    NO_ROUTE,
    /** The peer's address belongs to a member of another group. */
    OTHER_GROUP,
    /**
     * The peer's address belongs to a different member. A replica also reports this kind in place
     * of {@link #FOUNDERS_DIFFER}, {@link #STALE_INCARNATION} and {@link #OTHER_DISK}, for example
     * after the peer has restarted.
     */
    OTHER_MEMBER,
    /** The peer has a different list of initial members. */
    FOUNDERS_DIFFER,
    /**
     * Two processes have the same member id, and the earlier process still sends messages; or a
     * member's state directory is an old copy.
     */
    STALE_INCARNATION,
    /**
     * The state directory of the peer, or of this member, is not the directory that the cluster has
     * recorded for that member, for example because the disk was wiped.
     */
    OTHER_DISK,
    /** The peer's configuration does not contain this member. */
    NOT_A_MEMBER,
    /** Any other problem, which {@link Trouble#detail()} describes. */
    OTHER
  }
}
