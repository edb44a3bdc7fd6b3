/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.peers;

import io.github.election4j.core.driver.context.PublishedView;
import io.github.election4j.core.machine.Confirmations;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.Input.HeartbeatsAcked;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.LeaseRenewal;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.platform.Clock;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The leader's side of repeated heartbeats (design, section 4 rule 16, Repetition): which
 * heartbeats the transport repeats, and the latest beat that each peer has confirmed.
 *
 * <p>A confirmation renews the published lease on the transport's thread, by the machine's {@link
 * LeaseRenewal}. The machine learns of it before its next input. So a beat costs no step, where one
 * step for each of 1,000 elections would take 17 ms.
 *
 * <p><b>Liveness.</b> Only the requests that a beat names count, so the beats of other elections
 * keep no leader alive.
 *
 * <ul>
 *   <li>The leader ends its repetitions when its lease ends. It sends plain heartbeats during a
 *       hand-over, so tasks get their whole grace period. It also sends them until a peer has
 *       confirmed a new configuration, so a follower's slow disk does not end the lease.
 *   <li>If the election has not run for {@link #STALL_LEASES} leases, the transport's thread ends
 *       the repetitions, because a stalled leader must not keep its followers.
 *   <li>While the heartbeats to all other peers are repeated, a peer that has been silent for the
 *       shortest election timeout gets one heartbeat per timeout. While there is evidence that the
 *       peer has ended, it gets one heartbeat per two longest election timeouts, until the
 *       transport reports a new connection.
 * </ul>
 *
 * <p>Confined to the executor, except for {@link #onConfirmed}, {@link #isStalled} and {@link
 * #leaseEndNanos}.
 */
public final class HeartbeatRepeater {

  /** An election is stalled when it has not run for this many leases. */
  public static final int STALL_LEASES = 5;

  /** Stands for the send time of a beat while none was confirmed: older than any lease. */
  private static final long NEVER_AGE_NANOS = TimeUnit.DAYS.toNanos(36_500);

  private final PublishedView view;
  private final Clock clock;
  private final LeaseRenewal renewal;
  private final long intervalNanos;
  private final MachineSettings settings;
  private final Confirmations leaseEnds = this::leaseEndNanos;

  /** Immutable and replaced as a whole, because the transport's thread reads it. */
  private volatile List<Repetition> repetitions = List.of();

  /** When the election counts as stalled, unless it runs before. */
  private volatile long stalledNanos;

  /** The repeated heartbeat to one peer. */
  static final class Repetition {

    private final String peer;
    private final long round;
    private final long promiseNanos;
    private final long leaseNanos;
    private final Runnable end;
    private final long neverNanos;

    /** When the latest beat was sent that the peer has confirmed. */
    private volatile long confirmedNanos;

    private volatile long roundTripNanos;

    /** The value of {@link #confirmedNanos} that the machine knows. */
    private long reportedNanos;

    private Repetition(
        String peer, Heartbeat heartbeat, long leaseNanos, Runnable end, long neverNanos) {
      this.peer = peer;
      this.round = heartbeat.header().round();
      this.promiseNanos = heartbeat.promiseNanos();
      this.leaseNanos = leaseNanos;
      this.end = end;
      this.neverNanos = neverNanos;
      confirmedNanos = neverNanos;
      reportedNanos = neverNanos;
    }
  }

  public HeartbeatRepeater(
      PublishedView view, Clock clock, LeaseRenewal renewal, MachineSettings settings) {
    this.view = view;
    this.clock = clock;
    this.renewal = renewal;
    intervalNanos = settings.timing().heartbeatNanos();
    this.settings = settings;
    stalledNanos = clock.nanoTime() + STALL_LEASES * settings.leaseNanos();
  }

  /** Counts the confirmations of a heartbeat from now on. {@code end} stops the transport. */
  Repetition begin(String peer, Heartbeat heartbeat, Runnable end) {
    endTo(peer);
    long leaseNanos = settings.leaseNanos(heartbeat.promiseNanos());
    Repetition begun =
        new Repetition(peer, heartbeat, leaseNanos, end, clock.nanoTime() - NEVER_AGE_NANOS);
    repetitions = Stream.concat(repetitions.stream(), Stream.of(begun)).toList();
    return begun;
  }

  int size() {
    return repetitions.size();
  }

  boolean isRepeatedTo(String peer) {
    return repetitions.stream().anyMatch(each -> each.peer.equals(peer));
  }

  void endTo(String peer) {
    for (Repetition each : repetitions) {
      if (each.peer.equals(peer)) {
        each.end.run();
        remove(each);
      }
    }
  }

  public void endAll() {
    repetitions.forEach(each -> each.end.run());
    repetitions = List.of();
  }

  /** Forgets a repetition. Returns false if it had been ended or replaced before. */
  boolean remove(Repetition ended) {
    List<Repetition> before = repetitions;
    repetitions = before.stream().filter(each -> !each.equals(ended)).toList();
    return repetitions.size() < before.size();
  }

  /**
   * Resets the stall detector: the election's executor runs. Its timer may sleep until the end of
   * the lease, so a longer lease allows a longer silence.
   */
  public void markRunning(long nowNanos) {
    stalledNanos = nowNanos + STALL_LEASES * view.leaseLeftNanos(settings, nowNanos);
  }

  /**
   * Whether the election has stalled. Its repetitions must end then, or the followers would go on
   * hearing a leader that does nothing.
   */
  boolean isStalled(long nowNanos) {
    return nowNanos - stalledNanos > 0;
  }

  /** A peer has confirmed a beat, which may renew the published lease. */
  void onConfirmed(Repetition repetition, long sentNanos, long nowNanos) {
    repetition.roundTripNanos = nowNanos - sentNanos;
    repetition.confirmedNanos = sentNanos;
    // Safety: read before the repetitions, which a change of members ends before it publishes.
    NodeView current = view.current();
    // One renewal for each beat is enough, so peers that confirm after the quorum cost no work.
    if (Lease.untilNanos(sentNanos, repetition.leaseNanos) - current.lease().untilNanos()
        >= intervalNanos / 2) {
      view.renew(current, renewal.renew(current, leaseEnds, nowNanos), nowNanos);
    }
  }

  /** Until when the confirmed beats of a peer support the lease. */
  private long leaseEndNanos(String peer, long neverNanos) {
    List<Repetition> all = repetitions;
    // By index: each beat of each election comes here, and an iterator would be garbage.
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).peer.equals(peer)) {
        return Lease.untilNanos(all.get(i).confirmedNanos, all.get(i).leaseNanos);
      }
    }
    return neverNanos;
  }

  /** Whether a peer has confirmed a beat that the machine does not know of. */
  public boolean hasNewAcks() {
    for (Repetition each : repetitions) {
      if (each.confirmedNanos != each.reportedNanos) {
        return true;
      }
    }
    return false;
  }

  /**
   * The input that tells the machine of all confirmations, if there are new ones. Empty also when
   * the published lease has expired: the machine would resume it by confirmations that came too
   * late.
   */
  public Optional<Input> drainAcks() {
    if (!hasNewAcks()) {
      return Optional.empty();
    }
    Map<String, HeartbeatsAcked.Beat> acks = new HashMap<>();
    for (Repetition each : repetitions) {
      each.reportedNanos = each.confirmedNanos;
      if (each.reportedNanos != each.neverNanos) {
        acks.put(
            each.peer,
            new HeartbeatsAcked.Beat(
                each.round, each.promiseNanos, each.reportedNanos, each.roundTripNanos));
      }
    }
    return view.isActive() ? Optional.of(new HeartbeatsAcked(acks)) : Optional.empty();
  }
}
