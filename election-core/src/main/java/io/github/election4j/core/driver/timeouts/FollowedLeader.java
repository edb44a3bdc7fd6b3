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
 * Lets a follower measure a pause of its leader that has caused the leader to lose the leadership
 * (design, section 7 rule 2, Near misses). Confined to the driver's executor.
 */
final class FollowedLeader {

  private static final long NO_TERM = -1;

  private final ElectionMachine machine;

  /**
   * The leader that this member follows. A leader that falls silent is kept here until it answers
   * again.
   */
  private Optional<Sender> leader = Optional.empty();

  /**
   * The send time of the first call to {@link #leader} that failed after the leader fell silent.
   */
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
      // If this member stopped following because a new term began, the leader has not fallen
      // silent, so there is no pause to measure.
      leader = leader.filter(former -> machine.term() == followedTerm);
    }
    if (term != NO_TERM) {
      askedNanos = machine.promiseInForceNanos();
    }
    followedTerm = term;
  }

  /** Records that a call to {@code peer}, sent at {@code sentNanos}, has failed. */
  void onCallFailed(String peer, long sentNanos) {
    if (isGivenUp(peer) && unansweredSinceNanos.isEmpty() && sentNanos - givenUpNanos >= 0) {
      unansweredSinceNanos = OptionalLong.of(sentNanos);
    }
  }

  /**
   * Returns the length of the leader's pause if {@code sender} is the leader that fell silent, and
   * is still the same process. The pause is the election timeout plus the time since this member
   * stopped following the leader. The next leader needs this measurement, or it would lose its own
   * leadership in a similar pause.
   *
   * <p>If the former leader answered promptly, it was not paused but stepped down by itself. Its
   * lease has probably expired, so the result is the longest delay that the lease tolerated. Using
   * the election timeout instead would double the promise whenever a leader steps down for another
   * reason.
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
