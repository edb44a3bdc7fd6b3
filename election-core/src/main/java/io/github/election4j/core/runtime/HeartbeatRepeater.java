/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.ElectionEvent.MembersChanged;
import io.github.election4j.core.machine.Confirmations;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input.HeartbeatsAcked;
import io.github.election4j.core.machine.Input.HeartbeatsAcked.Beat;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.LeaseRenewal;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The heartbeats of this leader that the transport repeats, and the answers that peers give again.
 * A heartbeat is repeated while it would say the same, and while the lease is held (design, section
 * 4 rule 16).
 *
 * <p>The answers of a quorum renew the lease that readers see, and the machine hears of them with
 * its next input. So a beat costs no step, however many elections there are. Used within steps
 * alone, except for {@link #answered}, {@link #isStalled} and {@link #confirmedSentNanos}.
 */
final class HeartbeatRepeater implements Confirmations {

  private final PublishedView views;
  private final Clock clocks;
  private final long intervalNanos;
  private final long leaseNanos;
  private final LeaseRenewal renewal;

  /** Replaced as a whole. */
  private volatile List<Repetition> repetitions = List.of();

  private int peers;

  private volatile long lookedNanos;

  /** The heartbeat to one peer. */
  static final class Repetition {

    private static final long NEVER = System.nanoTime() - TimeUnit.DAYS.toNanos(36_500);

    private final String peer;
    private final long round;
    private final Runnable end;

    /** When the latest beat was sent that the peer has answered, and that the machine knows of. */
    private volatile long sentNanos = NEVER;

    private long toldNanos = NEVER;

    private Repetition(String peer, long round, Runnable end) {
      this.peer = peer;
      this.round = round;
      this.end = end;
    }
  }

  HeartbeatRepeater(String self, PublishedView views, Clock clocks, MachineSettings settings) {
    this.views = views;
    this.clocks = clocks;
    lookedNanos = clocks.nanoTime();
    intervalNanos = settings.timing().heartbeatNanos();
    leaseNanos = settings.leaseNanos();
    renewal = new LeaseRenewal(self, settings);
  }

  /** Takes note of what the machine shows: without a lease nothing is repeated. */
  void shown(NodeView view) {
    peers = view.cluster().configuration().members().size() - 1;
    if (!view.lease().held() && !repetitions.isEmpty()) {
      endAll();
    }
  }

  /** Whether the next request to the same peer would say the same as this one. */
  boolean mayRepeat(PeerRequest request) {
    NodeView view = views.current();
    return view.lease().held()
        && request instanceof Heartbeat heartbeat
        && heartbeat.configuration().isEmpty()
        && heartbeat.configurationId().equals(view.cluster().configuration().id());
  }

  boolean areRepeatedToAll() {
    return repetitions.size() == peers;
  }

  boolean isRepeatedTo(String peer) {
    for (Repetition each : repetitions) {
      if (each.peer.equals(peer)) {
        return true;
      }
    }
    return false;
  }

  /** The transport repeats a heartbeat until the action runs. */
  Repetition begin(String peer, long round, Runnable end) {
    endTo(peer);
    Repetition begun = new Repetition(peer, round, end);
    List<Repetition> all = new ArrayList<>(repetitions);
    all.add(begun);
    repetitions = List.copyOf(all);
    return begun;
  }

  void endTo(String peer) {
    for (Repetition each : repetitions) {
      if (each.peer.equals(peer)) {
        each.end.run();
        remove(each);
      }
    }
  }

  private void remove(Repetition ended) {
    repetitions = repetitions.stream().filter(each -> !each.equals(ended)).toList();
  }

  /**
   * Before the first of these effects begins. Until the last one shows the new members, answers
   * would renew the lease by the quorum of the old ones alone (design, section 5 rule 6).
   */
  void endIfMembersChange(List<Effect> effects) {
    for (Effect effect : effects) {
      if (effect instanceof Effect.Announce told && told.event() instanceof MembersChanged) {
        endAll();
      }
    }
  }

  void endAll() {
    repetitions.forEach(each -> each.end.run());
    repetitions = List.of();
  }

  /** The peer or the connection has ended a repetition. Returns whether it was the present one. */
  boolean hasEnded(Repetition ended) {
    boolean present = repetitions.contains(ended);
    remove(ended);
    return present;
  }

  /**
   * Whether the election has not run for several leases. Its repetitions must end then, or the
   * followers would go on hearing a leader that does nothing.
   */
  boolean isStalled(long nowNanos) {
    return nowNanos - lookedNanos > GroupDriver.STALL_LEASES * leaseNanos;
  }

  /** A peer has confirmed a beat, which may renew the published lease. */
  void answered(Repetition repetition, long sentNanos, long nowNanos) {
    repetition.sentNanos = sentNanos;
    // Safety: read before the repetitions, which a change of members ends before it publishes.
    NodeView view = views.current();
    // One renewal for each beat is enough, so peers that confirm after the quorum cost no work.
    if (Lease.untilNanos(sentNanos, leaseNanos) - view.lease().untilNanos() >= intervalNanos / 2) {
      views.renew(view, renewal.renew(view, this, nowNanos), nowNanos);
    }
  }

  @Override
  public long confirmedSentNanos(String peer, long neverNanos) {
    List<Repetition> all = repetitions;
    // By index: each beat of each election comes here, and an iterator would be garbage.
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).peer.equals(peer)) {
        return all.get(i).sentNanos;
      }
    }
    return neverNanos;
  }

  /** Whether there are answers that the machine has not heard of. Shows that the election lives. */
  boolean haveNews() {
    lookedNanos = clocks.nanoTime();
    for (Repetition each : repetitions) {
      if (each.sentNanos != each.toldNanos) {
        return true;
      }
    }
    return false;
  }

  /** All answers, if the machine has not heard of some, and the lease is not over. */
  Optional<HeartbeatsAcked> news() {
    if (!haveNews()) {
      return Optional.empty();
    }
    Map<String, Beat> answers = new HashMap<>();
    for (Repetition each : repetitions) {
      each.toldNanos = each.sentNanos;
      if (each.toldNanos != Repetition.NEVER) {
        answers.put(each.peer, new Beat(each.round, each.toldNanos));
      }
    }
    return views.current().isActive(clocks.nanoTime())
        ? Optional.of(new HeartbeatsAcked(answers))
        : Optional.empty();
  }
}
