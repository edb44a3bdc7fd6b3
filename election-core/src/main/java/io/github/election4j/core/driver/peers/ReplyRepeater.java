/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.peers;

import io.github.election4j.core.driver.context.PeerListener;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.RepetitionRules;
import io.github.election4j.core.platform.Clock;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import java.util.Optional;

/**
 * The follower's side of repeated heartbeats (design, section 4 rule 16, Repetition): the reply
 * that the transport repeats, and when the latest beat came.
 *
 * <p>Each beat that the transport confirms is a promise that the machine has not made yet. {@link
 * #drainBefore} makes it catch up before every input, and first ends the repetition if that input
 * could make the member vote for another leader. Confined to the executor, except for the beats.
 */
public final class ReplyRepeater {

  private final Clock clock;
  private final RepetitionRules rules;
  private Optional<Repetition> repetition = Optional.empty();

  /**
   * Each has its own times, because the transport may still report a beat of one that has ended.
   */
  private static final class Repetition {

    private final Clock clock;
    private final Heartbeat heartbeat;
    private final PeerListener leader;
    private Runnable end = () -> {};

    /** When the latest beat came. Volatile: the guarantee of {@code replyAgain} depends on that. */
    private volatile long heardNanos;

    /** The value of {@link #heardNanos} that the machine knows. */
    private long reportedNanos;

    Repetition(Clock clock, Heartbeat heartbeat, PeerListener leader) {
      this.clock = clock;
      this.heartbeat = heartbeat;
      this.leader = leader;
      reportedNanos = clock.nanoTime();
      heardNanos = reportedNanos;
    }

    /** Runs on the transport's thread, before it decides whether to confirm the beat. */
    private void onBeat() {
      long now = clock.nanoTime();
      heardNanos = now;
      leader.onBeatHeard(heartbeat, now);
    }
  }

  public ReplyRepeater(Clock clock, RepetitionRules rules) {
    this.clock = clock;
    this.rules = rules;
  }

  /** Sends the reply to a heartbeat, and lets the transport repeat it. */
  void begin(
      RequestHandler.Answer answer, Heartbeat heartbeat, PeerReply reply, PeerListener leader) {
    Repetition begun = new Repetition(clock, heartbeat, leader);
    repetition = Optional.of(begun);
    begun.end = answer.replyAgain(reply, begun::onBeat);
  }

  public boolean isRepeating() {
    return repetition.isPresent();
  }

  /** The time from the latest beat that the machine knows of to the latest one that has come. */
  public long unreportedNanos() {
    Repetition current = repetition.orElseThrow();
    return current.heardNanos - current.reportedNanos;
  }

  /**
   * The input that tells the machine of the latest beat, if it does not know of it. Ends the
   * repetition first if {@code next} may change the reply. A timer cannot do so when there is a new
   * beat, because the driver then drops the timer's input.
   */
  public Optional<Input> drainBefore(Input next) {
    Repetition current = repetition.orElseThrow();
    if (next instanceof Input.TimerFired ? unreportedNanos() == 0 : rules.endsRepeatedReply(next)) {
      end();
    }
    // Safety: read after the end, or the leader could count a beat that our promise omits.
    return drain(current);
  }

  /** The same input while the repetition goes on. The machine must get it before any other. */
  public Optional<Input> drain() {
    return drain(repetition.orElseThrow());
  }

  private Optional<Input> drain(Repetition current) {
    long heardNanos = current.heardNanos;
    if (heardNanos == current.reportedNanos) {
      return Optional.empty();
    }
    current.reportedNanos = heardNanos;
    return Optional.of(new Input.LeaderHeard(heardNanos));
  }

  public void end() {
    repetition.ifPresent(current -> current.end.run());
    repetition = Optional.empty();
  }
}
