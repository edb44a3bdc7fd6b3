/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.driver.context.Delay;
import io.github.election4j.core.driver.context.DriverContext;
import io.github.election4j.core.driver.context.PublishedView;
import io.github.election4j.core.driver.peers.CampaignQueue;
import io.github.election4j.core.driver.peers.HeartbeatRepeater;
import io.github.election4j.core.driver.peers.PeerClient;
import io.github.election4j.core.driver.peers.ReplyRepeater;
import io.github.election4j.core.driver.timeouts.Stretcher;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.platform.Clock;
import java.util.Optional;

/**
 * Decides when the timer of an election causes a step. The machine arms a deadline, but two things
 * that it does not see defer the step: beats, which mostly just postpone the deadline, and
 * pre-votes that wait for a permit. A step that comes too late or too early costs time, never
 * safety, because the machine and the readers of a lease compare it with the clock. Confined to the
 * executor, except for {@link #lateNanos}.
 */
final class TimerPolicy implements ElectionTimer.Listener {

  /** What the policy asks of its driver, within a task of the executor. */
  interface Steps {

    void process(Input input);

    /** Gives the machine the beats that it does not know of yet. */
    void processBeats();

    /** Gives the machine the promise that the delays call for, if it has another. */
    void applyStretch();

    /** Tells the machine of a suspension of the host, and returns whether there was one. */
    boolean reportSuspension();
  }

  private final DriverContext context;
  private final Clock clock;
  private final PublishedView view;
  private final Stretcher stretcher;
  private final Beats beats;
  private final CampaignQueue campaigns;
  private final Steps steps;
  private final long intervalNanos;
  private final ElectionTimer timer;

  /** The parts that send and receive beats without steps. */
  record Beats(HeartbeatRepeater heartbeats, ReplyRepeater replies, PeerClient client) {}

  /** The time of the latest {@code Effect.ArmTimer}, and whether beats postpone it. */
  private long armedNanos;

  private boolean slides;

  /** Whether the deadline has passed, and the machine is not told while its pre-votes wait. */
  private boolean postponed;

  TimerPolicy(
      DriverContext context,
      PublishedView view,
      Stretcher stretcher,
      Beats beats,
      CampaignQueue campaigns,
      Steps steps) {
    this.context = context;
    this.clock = context.clock();
    this.view = view;
    this.stretcher = stretcher;
    this.beats = beats;
    this.campaigns = campaigns;
    this.steps = steps;
    intervalNanos = context.settings().timing().heartbeatInterval().toNanos();
    timer = new ElectionTimer(clock, context.scheduler(), context.executor(), intervalNanos, this);
  }

  /** Takes the machine's word, after each step, on whether beats postpone its deadline. */
  void onStep(boolean deadlineSlides) {
    slides = deadlineSlides;
  }

  void arm(long atNanos) {
    armedNanos = atNanos;
    timer.set(alignIfLeading(atNanos));
  }

  private long alignIfLeading(long atNanos) {
    return view.current().lease().held()
        ? ElectionTimer.alignToBeat(atNanos, intervalNanos)
        : atNanos;
  }

  /** Beats since the last step mostly just postpone the deadline, which then needs no step. */
  @Override
  public void beforeCheck(long lateNanos) {
    long now = clock.nanoTime();
    stretcher.onDelay(Delay.Kind.TIMER, lateNanos, now);
    steps.applyStretch();
    beats.heartbeats().markRunning(now);
    boolean follows = beats.replies().isRepeating();
    boolean hasNewBeats =
        follows ? beats.replies().unreportedNanos() != 0 : beats.heartbeats().hasNewAcks();
    if (!hasNewBeats || steps.reportSuspension()) {
      return;
    }
    if (slides && follows) {
      timer.set(armedNanos + beats.replies().unreportedNanos());
    } else if (slides && beats.client().needsNoHeartbeat()) {
      timer.set(alignIfLeading(view.current().lease().untilNanos()));
    } else {
      steps.processBeats();
    }
  }

  /** A machine that saw its timer while its pre-votes wait would only ask for more of them. */
  @Override
  public void onDeadline() {
    postponed = campaigns.areWaiting();
    if (!postponed) {
      steps.process(new Input.TimerFired());
    }
  }

  @Override
  public void onLate(long lateNanos) {
    context.listener().onTimerLate(lateNanos);
  }

  /** The input for a postponed deadline, once a step has made the waiting pre-votes needless. */
  Optional<Input> takePostponed() {
    if (!postponed || campaigns.areWaiting()) {
      return Optional.empty();
    }
    postponed = false;
    return Optional.of(new Input.TimerFired());
  }

  /**
   * The waiting pre-votes are about to be sent, so a postponed deadline leaves time for replies.
   */
  void onPermitGranted() {
    if (postponed) {
      postponed = false;
      timer.set(clock.nanoTime() + intervalNanos);
    }
  }

  /** The time since the deadline; zero or less if it has not passed. For any thread. */
  long lateNanos() {
    return timer.lateNanos();
  }

  /** Makes up for a wake-up that was lost. */
  void checkDeadline() {
    timer.checkDeadline();
  }

  void cancel() {
    postponed = false;
    timer.cancel();
  }
}
