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
 * The follower's side of repeated heartbeats (design, section 4 rule 16, Repetition). This class
 * tracks the reply that the transport repeats, and when the latest repeated heartbeat
 * (<em>beat</em>) arrived.
 *
 * <p>Each beat that the transport confirms is a new promise, of which the state machine does not
 * know yet. Before every input, {@link #drainBefore} therefore reports the latest beat to the state
 * machine. If the input could make the member vote for another leader, {@code drainBefore} first
 * ends the repetition. Confined to the driver's executor, except that the transport's thread
 * records the beats.
 */
public final class ReplyRepeater {

  private final Clock clock;
  private final RepetitionRules rules;
  private Optional<Repetition> repetition = Optional.empty();

  /**
   * One repeated reply. Each repetition has its own timestamps, because the transport may still
   * report a heartbeat for a repetition that has ended.
   */
  private static final class Repetition {

    private final Clock clock;
    private final Heartbeat heartbeat;
    private final PeerListener leader;
    private Runnable end = () -> {};

    /**
     * When the latest repeated heartbeat arrived. Must be volatile for the guarantee of {@link
     * RequestHandler.Answer#replyAgain} to hold.
     */
    private volatile long heardNanos;

    /** The value of {@link #heardNanos} that was last reported to the state machine. */
    private long reportedNanos;

    Repetition(Clock clock, Heartbeat heartbeat, PeerListener leader) {
      this.clock = clock;
      this.heartbeat = heartbeat;
      this.leader = leader;
      reportedNanos = clock.nanoTime();
      heardNanos = reportedNanos;
    }

    /**
     * Records the arrival of a repeated heartbeat. Runs on the transport's thread, before the
     * transport decides whether to confirm the heartbeat.
     */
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

  /**
   * Sends the reply to a heartbeat, and lets the transport repeat the reply whenever the leader
   * repeats the heartbeat.
   */
  void begin(
      RequestHandler.Answer answer, Heartbeat heartbeat, PeerReply reply, PeerListener leader) {
    Repetition begun = new Repetition(clock, heartbeat, leader);
    repetition = Optional.of(begun);
    begun.end = answer.replyAgain(reply, begun::onBeat);
  }

  public boolean isRepeating() {
    return repetition.isPresent();
  }

  /**
   * Returns the time between the last repeated heartbeat that was reported to the state machine and
   * the latest repeated heartbeat that has arrived.
   */
  public long unreportedNanos() {
    Repetition current = repetition.orElseThrow();
    return current.heardNanos - current.reportedNanos;
  }

  /**
   * Returns the input that reports the latest repeated heartbeat to the state machine, or empty if
   * that heartbeat was already reported. First ends the repetition if {@code next} may change the
   * reply. {@code TimerFired} cannot change the reply if there is an unreported heartbeat, because
   * the driver then drops {@code TimerFired}.
   */
  public Optional<Input> drainBefore(Input next) {
    Repetition current = repetition.orElseThrow();
    if (next instanceof Input.TimerFired ? unreportedNanos() == 0 : rules.endsRepeatedReply(next)) {
      end();
    }
    // Safety: read heardNanos only after end(). Otherwise the leader could count a confirmed
    // heartbeat that this member's state machine does not include in its promise.
    return drain(current);
  }

  /**
   * Like {@link #drainBefore}, but never ends the repetition. The state machine must process the
   * returned input before any other input.
   */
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
