/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.Role;
import io.github.election4j.core.driver.context.PublishedView;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.platform.Clock;
import io.github.election4j.core.platform.Deadline;
import io.github.election4j.wire.Configuration;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Closes a member in four stages: it hands over the leadership, stops the state machine, waits for
 * the tasks to end, and closes the port. No stage blocks. A {@link Waiter} does the waiting between
 * the stages, so the runtime and the simulation can share this class.
 */
public final class CloseSequence {

  /** The hand-over may take this fraction of the close timeout. */
  private static final double HAND_OVER_FRACTION = 0.75;

  /**
   * If the state machine has not stopped after this fraction of the close timeout, the member is
   * stopped by force ({@link GroupDriver#abandon}).
   */
  private static final double MACHINE_FRACTION = 0.85;

  /**
   * Waits between two stages of the close. An implementation must not rely on the election's
   * scheduler, whose threads may have ended or be stuck in a step of the state machine.
   */
  @FunctionalInterface
  public interface Waiter {

    /**
     * Runs {@code next} once, as soon as {@code done} completes or the deadline passes. {@code
     * next} must not run inside a step of the state machine.
     */
    void await(CompletableFuture<?> done, Deadline deadline, Runnable next);
  }

  private final GroupDriver driver;
  private final PublishedView view;
  private final Clock clock;
  private final MemberLog log;
  private final CompletableFuture<?> ended;
  private final CompletableFuture<?> handedOver;
  private volatile Duration extension = Duration.ZERO;
  private volatile boolean timedOut;

  private CloseSequence(GroupDriver driver, PublishedView view, Clock clock, MemberLog log) {
    this.driver = driver;
    this.view = view;
    this.clock = clock;
    this.log = log;
    ended = view.when(NodeView::isEnded);
    // Wait until the member is no longer the leader, rather than for the next Effect.HandOverEnded.
    // That effect may report the refusal of a transfer that was already under way, and in that case
    // the state machine is only beginning to wait for the tasks.
    handedOver =
        CompletableFuture.anyOf(
            driver.beginClose().thenCompose(begun -> view.when(CloseSequence::doesNotLead)), ended);
  }

  /**
   * Begins the close by making the member permanently ineligible, which causes a leader to hand
   * over. May be called on any thread.
   */
  public static CloseSequence begin(
      GroupDriver driver, PublishedView view, Clock clock, MemberLog log) {
    return new CloseSequence(driver, view, clock, log);
  }

  /** Runs the remaining stages of the close, ending with {@code closePort}. Call only once. */
  public void finish(Duration timeout, Waiter waiter, Runnable closePort) {
    Deadline machineDeadline = after(timeout, MACHINE_FRACTION);
    Deadline handOverDeadline = after(timeout, HAND_OVER_FRACTION);
    waiter.await(
        handedOver,
        handOverDeadline.plus(driver.closeExtension()),
        () -> {
          extension =
              Duration.ofNanos(
                  Math.clamp(
                      clock.nanoTime() - handOverDeadline.atNanos(),
                      0,
                      driver.closeExtension().toNanos()));
          closeMachine();
          waiter.await(ended, machineDeadline.plus(extension), () -> awaitTasks(waiter, closePort));
        });
  }

  /**
   * Whether the hand-over did not finish, or a replica has stopped waiting for the other members to
   * take its vote.
   */
  public boolean hasTimedOut() {
    return timedOut;
  }

  /** How much of {@link GroupDriver#closeExtension} this close has used. */
  public Duration extension() {
    return extension;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // finish() waits for the view instead.
  private void closeMachine() {
    Configuration members = view.current().cluster().configuration();
    boolean keptVote = members.isVoter(log.member()) && members.members().size() > 1;
    timedOut = !handedOver.isDone() || (driver.isReplica() && keptVote && !ended.isDone());
    if (!doesNotLead(view.current())) {
      log.warning(
          "Closed without a hand-over, because the hand-over did not finish within close-timeout."
              + " The other members elect a leader when the lease has expired.");
    }
    driver.submitAsync(new Input.CloseRequested());
  }

  private void awaitTasks(Waiter waiter, Runnable closePort) {
    if (!view.current().isEnded()) {
      log.warning(
          "The member did not stop within close-timeout and was stopped by force, which is safe."
              + " Either the process is overloaded, or a call into the transport blocks.");
      driver.abandon();
    }
    // Safety: keep the port open until the tasks have ended or the lease has expired, because peers
    // may treat a closed port as proof that no task of this member is running.
    waiter.await(driver.inactive(), Deadline.after(clock, driver.leaseLeft()), closePort);
  }

  private static boolean doesNotLead(NodeView current) {
    return current.role() != Role.LEADER;
  }

  private Deadline after(Duration timeout, double fraction) {
    return Deadline.after(clock, Duration.ofNanos((long) (timeout.toNanos() * fraction)));
  }
}
