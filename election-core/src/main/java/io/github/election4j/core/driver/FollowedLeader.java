/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.machine.Delay;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.core.machine.InheritedPromise;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.StretchRule;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Sender;
import java.util.Optional;

/**
 * What a member learns about delays from the leader that it follows: the promise that this leader
 * asks for, and a pause that has cost it the leadership (design, section 7, Stretching). Confined
 * to the executor, except for {@link #inheritedNanos}.
 */
final class FollowedLeader {

  private final ElectionMachine machine;
  private final MachineSettings settings;
  private final long toleratedNanos;

  private volatile InheritedPromise inherited;

  /** The leader that this member follows, or that has fallen silent and has not answered since. */
  private Optional<Sender> leader = Optional.empty();

  private long givenUpNanos;

  FollowedLeader(ElectionMachine machine, DelayTracker delays) {
    this.machine = machine;
    settings = machine.settings();
    toleratedNanos = new StretchRule(settings).toleratedNanos(settings.promiseNanos());
    inherited = InheritedPromise.initial(delays.inheritanceNanos(), settings, delays.warmNanos());
  }

  void onStep(Input input, long nowNanos) {
    long term = machine.followsLeader() ? machine.term() : InheritedPromise.NO_TERM;
    if (input instanceof Input.RequestReceived received
        && received.request() instanceof PeerRequest.Heartbeat heartbeat
        && heartbeat.header().term() == term) {
      leader = Optional.of(heartbeat.header().sender());
    } else if (term != inherited.followedTerm()) {
      givenUpNanos = nowNanos;
      // A leader that was followed until another term began has not fallen silent.
      leader = leader.filter(former -> machine.term() == inherited.followedTerm());
    }
    inherited = inherited.after(term, machine.promiseInForceNanos(), settings, nowNanos);
  }

  long inheritedNanos(long nowNanos) {
    return inherited.nanos(nowNanos);
  }

  /**
   * A leader that fell silent and answers again from the same process was only paused. Its
   * successor learns of the pause here, and would otherwise lose its own leadership to the next
   * one. A leader that has stepped down by itself answers at once, and no lease outlasts a pause
   * above the ceiling.
   */
  Optional<Delay> onReply(Sender sender, long nowNanos) {
    if (machine.followsLeader()
        || leader.filter(former -> former.id().equals(sender.id())).isEmpty()) {
      return Optional.empty();
    }
    long unansweredNanos = nowNanos - givenUpNanos;
    long silentNanos = unansweredNanos + settings.timing().minElectionNanos();
    boolean wasPaused =
        leader.get().incarnation() == sender.incarnation()
            && unansweredNanos > toleratedNanos
            && silentNanos <= settings.maxPromiseNanos();
    leader = Optional.empty();
    return wasPaused ? Optional.of(new Delay(Delay.Kind.LEADER, silentNanos)) : Optional.empty();
  }
}
