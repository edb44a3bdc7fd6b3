/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.timeouts;

import io.github.election4j.core.driver.context.Delay;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Sender;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Measures a pause that has cost this member's leader its leadership (design, section 7 rule 2,
 * Near misses). Confined to the executor.
 */
final class FollowedLeader {

  private static final long NO_TERM = -1;

  private final ElectionMachine machine;

  /** The leader that this member follows, or that has fallen silent and has not answered since. */
  private Optional<Sender> leader = Optional.empty();

  /** When the first call to that leader began that has failed since it fell silent. */
  private OptionalLong unansweredSinceNanos = OptionalLong.empty();

  private long followedTerm = NO_TERM;
  private long askedNanos;
  private long givenUpNanos;

  FollowedLeader(ElectionMachine machine) {
    this.machine = machine;
  }

  void onStep(Input input, long nowNanos) {
    long term = machine.followsLeader() ? machine.term() : NO_TERM;
    if (input instanceof Input.RequestReceived received
        && received.request() instanceof PeerRequest.Heartbeat heartbeat
        && heartbeat.header().term() == term) {
      leader = Optional.of(heartbeat.header().sender());
    } else if (term != followedTerm) {
      givenUpNanos = nowNanos;
      unansweredSinceNanos = OptionalLong.empty();
      // A leader that was followed until another term began has not fallen silent.
      leader = leader.filter(former -> machine.term() == followedTerm);
    }
    if (term != NO_TERM) {
      askedNanos = machine.promiseInForceNanos();
    }
    followedTerm = term;
  }

  /** A call to a peer that began at {@code sentNanos} has failed. */
  void onCallFailed(String peer, long sentNanos) {
    if (isGivenUp(peer) && unansweredSinceNanos.isEmpty() && sentNanos - givenUpNanos >= 0) {
      unansweredSinceNanos = OptionalLong.of(sentNanos);
    }
  }

  /**
   * A leader that fell silent and answers again from the same process was only paused, for the
   * election timeout and the time since. Its successor learns of that here, and would otherwise
   * lose its own leadership to the next pause.
   *
   * <p>A leader that answers at once has stepped down by itself. Its lease has probably expired, so
   * the delay was at least what that lease tolerated. Counting the election timeout instead would
   * double the promise whenever a leader steps down for another reason.
   */
  Optional<Delay> onReply(Sender sender, long sentNanos, long nowNanos) {
    if (!isGivenUp(sender.id())) {
      return Optional.empty();
    }
    boolean sameProcess = leader.orElseThrow().incarnation() == sender.incarnation();
    long unansweredNanos = nowNanos - unansweredSinceNanos.orElse(sentNanos);
    leader = Optional.empty();
    MachineSettings settings = machine.settings();
    long timeoutNanos = settings.stretched(settings.timing().minElectionNanos(), askedNanos);
    long delayNanos =
        unansweredNanos > settings.leastToleratedNanos()
            ? timeoutNanos + nowNanos - givenUpNanos
            : settings.toleratedNanos(askedNanos);
    return sameProcess ? Optional.of(new Delay(Delay.Kind.LEADER, delayNanos)) : Optional.empty();
  }

  private boolean isGivenUp(String peer) {
    return !machine.followsLeader()
        && leader.filter(former -> former.id().equals(peer)).isPresent();
  }
}
