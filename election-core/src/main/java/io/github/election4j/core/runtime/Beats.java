/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.ElectionEvent.MembersChanged;
import io.github.election4j.ElectionSettings;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input.AnsweredAgain;
import io.github.election4j.core.machine.Input.AnsweredAgain.Beat;
import io.github.election4j.core.machine.Lease;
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
 * alone, except for {@link #answered}.
 */
final class Beats {

  private final Views views;
  private final Clocks clocks;
  private final long intervalNanos;
  private final long leaseNanos;
  private final int minimumQuorum;

  /** Replaced as a whole. */
  private volatile List<Repetition> repetitions = List.of();

  /** How many other voters complete a quorum. */
  private volatile int needed;

  private int peers;

  private volatile long lookedNanos;

  /** The heartbeat to one peer. */
  static final class Repetition {

    private static final long NEVER = System.nanoTime() - TimeUnit.DAYS.toNanos(36_500);

    private final String peer;
    private final boolean voter;
    private final long round;
    private final Runnable end;

    /** When the latest beat was sent that the peer has answered, and that the machine knows of. */
    private volatile long sentNanos = NEVER;

    private long toldNanos = NEVER;

    private Repetition(String peer, boolean voter, long round, Runnable end) {
      this.peer = peer;
      this.voter = voter;
      this.round = round;
      this.end = end;
    }
  }

  Beats(Views views, Clocks clocks, ElectionSettings settings) {
    this.views = views;
    this.clocks = clocks;
    lookedNanos = clocks.nanoTime();
    intervalNanos = settings.timing().heartbeatInterval().toNanos();
    leaseNanos = MachineSettings.of(settings).leaseNanos();
    minimumQuorum = settings.minimumQuorum();
  }

  /** Takes note of what the machine shows: without a lease nothing is repeated. */
  void shown(NodeView view) {
    needed = Math.max(minimumQuorum, view.cluster().configuration().quorum()) - 1;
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
    // By the configuration in force, like needed: an observer's promotion may be under way to disk.
    boolean voter = views.current().cluster().configuration().isVoter(peer);
    Repetition begun = new Repetition(peer, voter, round, end);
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
   * A peer has answered a beat. The answers of a quorum to one beat renew the lease. If the
   * election stands still, the other members must not take this one for their leader.
   */
  void answered(Repetition repetition, long sentNanos) {
    long nowNanos = clocks.nanoTime();
    if (nowNanos - lookedNanos > Group.STANDS_STILL * leaseNanos) {
      repetition.end.run();
      return;
    }
    repetition.sentNanos = sentNanos;
    long earliest = sentNanos;
    int voters = 0;
    List<Repetition> all = repetitions;
    // By index: each beat of each election comes here, and an iterator would be garbage.
    for (int i = 0; i < all.size(); i++) {
      Repetition each = all.get(i);
      long sent = each.sentNanos;
      if (each.voter && sentNanos - sent < intervalNanos / 2) {
        voters++;
        earliest = sent - earliest < 0 ? sent : earliest;
      }
    }
    if (voters >= needed) {
      views.renewLease(Lease.untilNanos(earliest, leaseNanos), intervalNanos / 2, nowNanos);
    }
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
  Optional<AnsweredAgain> news() {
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
        ? Optional.of(new AnsweredAgain(answers))
        : Optional.empty();
  }
}
