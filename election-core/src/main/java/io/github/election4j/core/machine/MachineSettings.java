/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Activation;
import io.github.election4j.ElectionSettings;
import java.time.Duration;

/**
 * The settings for the rules, in nanoseconds. {@code timing} and {@code promiseNanos} are the
 * configured times, which may stretch until the promise is {@code maxPromiseNanos} long (design,
 * section 7, Stretching).
 *
 * <p>A leader or candidate stretches its times by the promise that its process wants. A follower
 * stretches them by the promise that it gave last, up to its own ceiling. The heartbeat interval is
 * a fifth of the part of the promise that exceeds twice the configured longest election timeout,
 * and at least the configured interval: see {@link #heartbeatNanosFor}.
 */
public record MachineSettings(
    Timing timing,
    long promiseNanos,
    double maxClockDrift,
    int minimumQuorum,
    Activation activation,
    long maxPromiseNanos) {

  /**
   * With the usual ratios, a member grants up to four of its shortest election timeouts. A fifth of
   * its promise therefore keeps it from timing out.
   */
  private static final int HEARTBEATS_PER_LONG_PROMISE = 5;

  /**
   * A transport that could not reach a member tries again within this time ({@link
   * io.github.election4j.spi.Transport}).
   */
  private static final long RECONNECT_NANOS = 500_000_000;

  /** With fixed times. */
  public MachineSettings(
      Timing timing,
      long promiseNanos,
      double maxClockDrift,
      int minimumQuorum,
      Activation activation) {
    this(timing, promiseNanos, maxClockDrift, minimumQuorum, activation, promiseNanos);
  }

  /**
   * The timeouts. A leader hands over to a voter of higher priority that has replied without a gap
   * for {@code yieldNanos}; 0 means never.
   */
  public record Timing(
      long heartbeatNanos,
      long minElectionNanos,
      long maxElectionNanos,
      long handOverNanos,
      long yieldNanos) {}

  /** For a leader that never yields. */
  public static MachineSettings of(ElectionSettings settings) {
    return of(settings, Duration.ZERO, Duration.ZERO);
  }

  /**
   * For a leader that yields to a voter of higher priority after it has answered for {@code
   * yieldAfter}, and whose hand-over may wait for {@code jobGrace} instead of the task grace.
   */
  public static MachineSettings of(
      ElectionSettings settings, Duration yieldAfter, Duration jobGrace) {
    long graceNanos = Math.max(settings.handOver().taskGrace().toNanos(), jobGrace.toNanos());
    return new MachineSettings(
        new Timing(
            settings.timing().heartbeatInterval().toNanos(),
            settings.timing().minElectionTimeout().toNanos(),
            settings.timing().maxElectionTimeout().toNanos(),
            graceNanos + settings.timing().maxElectionTimeout().toNanos(),
            yieldAfter.toNanos()),
        settings.lease().promise().toNanos(),
        settings.lease().maxClockDrift(),
        settings.minimumQuorum(),
        settings.lease().activation());
  }

  /** These settings with times that stretch until the shortest election timeout is this long. */
  public MachineSettings stretchingUpTo(long ceilingNanos) {
    long longest = Math.round((double) promiseNanos * ceilingNanos / timing.minElectionNanos);
    return new MachineSettings(
        timing,
        promiseNanos,
        maxClockDrift,
        minimumQuorum,
        activation,
        Math.max(promiseNanos, longest));
  }

  /** The longest grace of any run. A hand-over waits one election timeout longer for a report. */
  public long longestGraceNanos() {
    return timing.handOverNanos - timing.maxElectionNanos;
  }

  /** The length of the lease that the configured promise gives. */
  public long leaseNanos() {
    return leaseNanos(promiseNanos);
  }

  /** The length of the lease that a promise gives. */
  public long leaseNanos(long ofPromiseNanos) {
    return Lease.lengthNanos(ofPromiseNanos, maxClockDrift);
  }

  /** How late a round may be confirmed before the lease from the round before ends. */
  public long toleratedNanos(long ofPromiseNanos) {
    return leaseNanos(ofPromiseNanos) - heartbeatNanosFor(ofPromiseNanos);
  }

  /** What the lease of the configured promise tolerates. Stretched times tolerate more. */
  public long leastToleratedNanos() {
    return toleratedNanos(promiseNanos);
  }

  /**
   * Whether a peer is too distant for repeated heartbeats. If it refuses the first beat, three
   * round trips lie between two confirmations: those of a plain heartbeat, of the beat, and of the
   * next plain one.
   */
  public boolean isDistant(long roundTripNanos, long ofPromiseNanos) {
    return 3 * roundTripNanos > toleratedNanos(ofPromiseNanos);
  }

  /**
   * The shortest promise that a peer may be asked for: half of the configured one, if that lease
   * still covers two heartbeats. A member with the fixed times of {@code LOCAL}, the default of the
   * first releases, refuses the default promise but grants half of it.
   */
  long minPromiseNanos() {
    long half = promiseNanos / 2;
    return leaseNanos(half) > 2 * timing.heartbeatNanos ? half : promiseNanos;
  }

  /**
   * What to ask of a peer that has refused a promise: {@link #minPromiseNanos}, or the configured
   * one, doubled as often as it stays shorter. The limit of a member with these times, fixed, is
   * one of those lengths.
   */
  long shorterThan(long refusedNanos) {
    if (refusedNanos <= promiseNanos) {
      return minPromiseNanos();
    }
    long promise = promiseNanos;
    while (2 * promise < refusedNanos) {
      promise *= 2;
    }
    return promise;
  }

  /**
   * The length that a member writes to its disk for a promise: the configured one, doubled until it
   * covers the promise, within the ceiling. A promise that grows in small steps would otherwise
   * wait for an fsync at each. Safety: never shorter than the promise.
   */
  long storedNanos(long ofPromiseNanos) {
    return ofPromiseNanos <= promiseNanos
        ? ofPromiseNanos
        : Math.max(ofPromiseNanos, clamp(2 * shorterThan(ofPromiseNanos)));
  }

  /** The nearest length between the configured promise and the ceiling. */
  public long clamp(long wantedNanos) {
    return Math.clamp(wantedNanos, promiseNanos, maxPromiseNanos);
  }

  /** A configured time, stretched in proportion to a promise. */
  public long stretched(long nanos, long toPromiseNanos) {
    return Math.round((double) toPromiseNanos / promiseNanos * nanos);
  }

  /**
   * The heartbeat interval for a peer that has granted a promise. Only the part of the promise that
   * a member with these times, fixed, would refuse lengthens it: such a member would otherwise time
   * out between two heartbeats.
   */
  public long heartbeatNanosFor(long grantedNanos) {
    long aboveFixedNanos = grantedNanos - 2 * timing.maxElectionNanos;
    return Math.max(timing.heartbeatNanos, aboveFixedNanos / HEARTBEATS_PER_LONG_PROMISE);
  }

  /** The same for a leader of an earlier version, which divides the whole of a long promise. */
  public long longestHeartbeatNanosFor(long grantedNanos) {
    return grantedNanos > 2 * timing.maxElectionNanos
        ? grantedNanos / HEARTBEATS_PER_LONG_PROMISE
        : timing.heartbeatNanos;
  }

  /** The times at the ceiling, which any member with these settings may be using. */
  public Timing ceiling() {
    return timingFor(maxPromiseNanos);
  }

  /**
   * How long a founder waits for members that do not answer (design, section 5 rule 12, Bootstrap).
   * Safety: the leader of an existing cluster must reach the founder within this time. Its
   * transport needs {@link #RECONNECT_NANOS}, it calls a silent member once per shortest election
   * timeout, which may be stretched to the ceiling, and the configuration may need a second call.
   */
  public long contactWaitNanos() {
    return RECONNECT_NANOS + ceiling().minElectionNanos + timing.minElectionNanos;
  }

  /** The times that belong to a promise. */
  Timing timingFor(long ofPromiseNanos) {
    long maxElectionNanos = stretched(timing.maxElectionNanos, ofPromiseNanos);
    return new Timing(
        heartbeatNanosFor(ofPromiseNanos),
        stretched(timing.minElectionNanos, ofPromiseNanos),
        maxElectionNanos,
        timing.handOverNanos + maxElectionNanos - timing.maxElectionNanos,
        timing.yieldNanos);
  }

  /**
   * How long the others may need to replace a leader that has released nothing, at the ceiling: two
   * election timeouts, in case the first election fails, and the lease.
   */
  public long longestFailoverNanos() {
    return 2 * ceiling().maxElectionNanos() + maxPromiseNanos();
  }
}
