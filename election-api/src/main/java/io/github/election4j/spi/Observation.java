/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import static java.util.Objects.requireNonNull;

import io.github.election4j.ElectionCounters;
import io.github.election4j.ElectionEvent;
import io.github.election4j.wire.Verdict;
import java.time.Duration;
import java.util.Optional;

/**
 * An occurrence that a member reports to its monitoring plug-ins. Observations include the member's
 * {@linkplain ElectionEvent events}, and details that only operators need. Observations are
 * immutable; no component is null. The member measures durations on the monotonic clock, so a late
 * delivery does not affect the reported durations.
 *
 * <p>Later versions may add subtypes, so a {@code switch} over an {@code Observation} needs a
 * {@code default}.
 *
 * @since 0.1
 */
public sealed interface Observation {

  /**
   * Returns the term that the observation concerns. For an event, this is {@link
   * ElectionEvent#term()}.
   *
   * @return the term, at least 0
   */
  long term();

  /**
   * An event that the member's listeners also receive.
   *
   * @param event the event
   * @since 0.1
   */
  record Happened(ElectionEvent event) implements Observation {

    /** Creates an instance; no component may be null. */
    public Happened {
      requireNonNull(event, "event");
    }

    @Override
    public long term() {
      return event.term();
    }
  }

  /**
   * An activity has started. A second observation normally follows when the activity ends, although
   * either observation may be dropped. At most one activity of each kind runs at a time.
   *
   * @param term the member's term
   * @param activity the activity
   * @since 0.1
   */
  record Begun(long term, Activity activity) implements Observation {

    /** Creates an instance; no component may be null. */
    public Begun {
      requireNonNull(activity, "activity");
    }
  }

  /**
   * An activity whose start and end are reported as separate observations.
   *
   * @since 0.1
   */
  enum Activity {
    /** This member's attempt to be elected. {@link CampaignEnded} reports its end. */
    CAMPAIGN,
    /**
     * A hand-over of the leadership. {@link HandOverEnded} reports its end. There is no such report
     * if a replica that is closing or not eligible cancels the hand-over, because no successor is
     * ready.
     */
    HAND_OVER,
    /** A durable write of the vote record. {@link WriteEnded} reports its end. */
    WRITE
  }

  /**
   * This member's campaign has ended. A campaign starts when the member becomes a pre-candidate or
   * a candidate, and may last for several terms.
   *
   * @param term the term in which the campaign ended
   * @param won whether this member was elected
   * @param reason why the campaign ended, as human-readable text
   * @param took the duration of the campaign
   * @since 0.1
   */
  record CampaignEnded(long term, boolean won, String reason, Duration took)
      implements Observation {

    /** Creates an instance; no component may be null. */
    public CampaignEnded {
      requireNonNull(reason, "reason");
      requireNonNull(took, "took");
    }
  }

  /**
   * This leader's attempt to hand over the leadership has ended, or could not begin.
   *
   * @param term the member's term
   * @param released true if a successor has accepted the release of the lease, or if this member
   *     stopped leading while it waited for the successor's reply; if false, this member either
   *     continues to lead or lets its lease expire
   * @param reason the result, as human-readable text
   * @param took the time since the hand-over {@linkplain Begun began}; zero if the hand-over did
   *     not begin
   * @since 0.1
   */
  record HandOverEnded(long term, boolean released, String reason, Duration took)
      implements Observation {

    /** Creates an instance; no component may be null. */
    public HandOverEnded {
      requireNonNull(reason, "reason");
      requireNonNull(took, "took");
    }
  }

  /**
   * A durable write of the vote record has ended. Each vote needs such a write, so an election
   * waits for the slowest disk among the voters that form the majority. A member that keeps its
   * record only in memory, such as a replica, also reports its writes as durable.
   *
   * @param term the member's term
   * @param durable whether the record is durable; if not, the member has failed
   * @param took the duration of the write
   * @since 0.1
   */
  record WriteEnded(long term, boolean durable, Duration took) implements Observation {

    /** Creates an instance; no component may be null. */
    public WriteEnded {
      requireNonNull(took, "took");
    }
  }

  /**
   * A heartbeat reached this member more than two heartbeat intervals after the previous heartbeat.
   * For example, a heartbeat was lost, or the leader, the network or this member paused. The
   * interval is this member's own setting, not the leader's. A longer interval may be used while
   * the timeouts are stretched.
   *
   * @param term the leader's term
   * @param leader the id of the leader
   * @param late the delay beyond one heartbeat interval
   * @since 0.1
   */
  record HeartbeatLate(long term, String leader, Duration late) implements Observation {

    /** Creates an instance; no component may be null. */
    public HeartbeatLate {
      requireNonNull(leader, "leader");
      requireNonNull(late, "late");
    }
  }

  /**
   * The reply to a heartbeat reached this leader too late for a timely lease renewal. {@link
   * ElectionCounters.Heartbeats#late} counts these replies.
   *
   * @param term the member's term
   * @param peer the id of the member that replied
   * @param took the time between sending the heartbeat and receiving the reply
   * @since 0.1
   */
  record AnswerLate(long term, String peer, Duration took) implements Observation {

    /** Creates an instance; no component may be null. */
    public AnswerLate {
      requireNonNull(peer, "peer");
      requireNonNull(took, "took");
    }
  }

  /**
   * This member has refused a peer's request, for example a vote request that arrived while this
   * member had a leader, or a request from a sender that this member does not accept.
   *
   * @param term the member's term
   * @param sender the sender's id as stated in the request, which may be forged
   * @param origin the source of the request, as human-readable text
   * @param verdict the reason for the refusal; empty if the sender id in the request does not match
   *     the peer at the other end of the connection
   * @since 0.1
   */
  record RequestRefused(long term, String sender, String origin, Optional<Verdict> verdict)
      implements Observation {

    /** Creates an instance; no component may be null. */
    public RequestRefused {
      requireNonNull(sender, "sender");
      requireNonNull(origin, "origin");
      requireNonNull(verdict, "verdict");
    }
  }

  /**
   * Observations were dropped at this point in the sequence, because this monitoring plug-in was
   * too slow. New observations are dropped while 1,024 are queued for a plug-in. However,
   * observations of a gained or lost leadership, and the observation that the member has stopped,
   * are never dropped.
   *
   * @param term the term of the last dropped observation
   * @param count the number of dropped observations, at least 1
   * @since 0.1
   */
  record LeftOut(long term, long count) implements Observation {}
}
