/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.facts;

import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeStatus;

/**
 * All times of the policy of replicas, in nanoseconds. Safety depends only on the waits that the
 * methods compute from the settings, and on no constant. {@link #LOOKUP_INTERVAL} and {@link
 * #DOUBT} limit the damage when a running pod is unlisted, which the design assumes does not
 * happen.
 *
 * @param stalenessNanos how far an answer of the list may lag behind the running processes
 */
public record Times(long stalenessNanos, MachineSettings machine) {

  public static final long MILLISECOND = 1_000_000;
  public static final long SECOND = 1_000 * MILLISECOND;

  // ---- how often

  /** Between the reviews of a replica that neither leads nor rests. */
  public static final long SEARCHING_REVIEW_INTERVAL = 250 * MILLISECOND;

  /**
   * Between a leader's reviews while the members change, because the reply to a heartbeat causes no
   * review.
   */
  public static final long CHANGING_REVIEW_INTERVAL = 20 * MILLISECOND;

  /** Between two inquiries to one address. */
  public static final long INQUIRY_INTERVAL = 500 * MILLISECOND;

  /** A replica that searches for a leader asks one listed address in this time, on average. */
  public static final long SEARCH_STEP = 250 * MILLISECOND;

  /** Between two proposals of founders. */
  public static final long MIN_PROPOSAL_INTERVAL = 500 * MILLISECOND;

  public static final long LOOKUP_INTERVAL = SECOND;

  /** Before a lookup that is all that a bootstrap still needs. */
  public static final long URGENT_LOOKUP_INTERVAL = 20 * MILLISECOND;

  /** The limit of the back-off of a replica that waits for a change in the list of pods. */
  public static final long MAX_WAITING_LOOKUP_INTERVAL = 10 * SECOND;

  /** A replica that does not lead waits this long for each listed pod between two lookups. */
  public static final long LOOKUP_INTERVAL_PER_POD = 100 * MILLISECOND;

  /** For a leader whose list of pods agrees with its members. A new pod calls, which ends it. */
  public static final long RESTING_LOOKUP_INTERVAL = 20 * SECOND;

  // ---- when to give up or forget

  /** Long enough for a first TLS handshake. A silent address delays only its own next inquiry. */
  public static final long INQUIRY_TIMEOUT = 2 * SECOND;

  /** A report or an inquiry describes the present for this long. */
  public static final long FRESH = 2 * SECOND;

  public static final long MIN_LOOKUP_TIMEOUT = 5 * SECOND;

  /** Each abandoned lookup may keep a thread, so such lookups must not stay frequent. */
  public static final long MAX_LOOKUP_TIMEOUT = 300 * SECOND;

  /**
   * A proposal that has not led to an election by then is dropped: a founder has probably ended.
   */
  public static final long PROPOSAL_TIMEOUT = 10 * SECOND;

  /** See {@link #memberSilenceNanos}. */
  private static final long MIN_MEMBER_SILENCE = 3 * SECOND;

  /** A stale list omits the youngest members, so a lost voter must also be silent for this long. */
  public static final long LOST_VOTER_SILENCE = 5 * SECOND;

  /** A replica that searches among 100 others has compared its clock with each within this time. */
  public static final long MAX_CLOCK_REPORT_AGE = 30 * SECOND;

  // ---- when to act, and when to tell the operator

  /** Votes move only after the members and their eligibility have been the same for this long. */
  public static final long SETTLED = SECOND;

  /** A leader hands over when it has had reason for this long to think that its pod is deleted. */
  public static final long DOUBT = 2 * SECOND;

  /** An admission or a bootstrap that needs the whole bootstrap wait ends within this much more. */
  public static final long STALL_MARGIN = 5 * SECOND;

  /** While members come and go, a cluster is short of voters for a few round trips. */
  public static final long MIN_RISK_DURATION = 500 * MILLISECOND;

  /** A process is listed before it starts, so an address is reported only after this silence. */
  public static final long MIN_ADDRESS_SILENCE = 10 * SECOND;

  /** Synchronized clocks differ by milliseconds. This offset means that a clock is not. */
  public static final long MAX_CLOCK_OFFSET = 5 * SECOND;

  /** What a replica waits for is logged when it has not changed for this long. */
  public static final long LOG_DELAY = SECOND;

  /** Each change of that text is logged, so its countdown is rounded up to this step. */
  public static final long COUNTDOWN_STEP = 10 * SECOND;

  // ---- from the settings

  /**
   * The bootstrap wait: how long a replica must have been without a cluster to found one. Safety:
   * it is at least the staleness, so that it includes the moment that an answer describes. It is
   * also at least the longest lease, which a leader of an ended cluster may have shown just before
   * the wait began. Both run from the same start, so they are not added.
   */
  public long bootstrapWaitNanos() {
    return withDrift(Math.max(stalenessNanos, machine.maxPromiseNanos()));
  }

  /** After this time, no lease that a leader has shown before is valid. */
  public long leaseWaitNanos() {
    return withDrift(machine.maxPromiseNanos());
  }

  /** After this long without a reply, a leader drops a member. */
  public static long memberSilenceNanos(NodeStatus status) {
    return Math.max(MIN_MEMBER_SILENCE, 2 * status.timing().maxElectionNanos());
  }

  /** What a clock that runs fast may count in a true time. */
  public long withDrift(long nanos) {
    return (long) (nanos * (1 + machine.maxClockDrift()));
  }

  /** What a clock that runs fast may count while a clock that runs slowly counts a time. */
  public long onAnyClock(long nanos) {
    return (long) (withDrift(nanos) / (1 - machine.maxClockDrift()));
  }
}
