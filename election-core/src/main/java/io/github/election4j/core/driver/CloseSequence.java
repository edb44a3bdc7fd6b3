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
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The steps of one close, in their order: the hand-over, the end of the machine, the end of the
 * tasks, the port. No step blocks. The waits between them belong to a {@link Waiter}, so the
 * runtime and the simulation run the same steps.
 */
public final class CloseSequence {

  /** The hand-over may take this fraction of the close timeout. */
  private static final double HAND_OVER_FRACTION = 0.75;

  /** After this fraction of the close timeout the member ends without its machine. */
  private static final double MACHINE_FRACTION = 0.85;

  /**
   * Waits between two steps. It must not rely on the election's scheduler, whose threads may be
   * stuck in a step or have ended.
   */
  @FunctionalInterface
  public interface Waiter {

    /** Runs {@code next} once, outside of any step, when {@code done} or the deadline has come. */
    void await(CompletableFuture<?> done, Deadline deadline, Runnable next);
  }

  private final GroupDriver driver;
  private final PublishedView view;
  private final Clock clock;
  private final MemberLog log;
  private final CompletableFuture<?> ended;
  private final CompletableFuture<?> handedOver;
  private volatile Duration extension = Duration.ZERO;

  private CloseSequence(GroupDriver driver, PublishedView view, Clock clock, MemberLog log) {
    this.driver = driver;
    this.view = view;
    this.clock = clock;
    this.log = log;
    ended = view.when(NodeView::isEnded);
    // The role decides, not the next Effect.HandOverEnded. That may be the refusal of a transfer
    // which was under way, after which the machine only begins to wait for the tasks.
    handedOver =
        CompletableFuture.anyOf(
            driver.beginClose().thenCompose(begun -> view.when(CloseSequence::doesNotLead)), ended);
  }

  /** Makes the member ineligible for good, so that it hands over if it leads. For any thread. */
  public static CloseSequence begin(
      GroupDriver driver, PublishedView view, Clock clock, MemberLog log) {
    return new CloseSequence(driver, view, clock, log);
  }

  /** Takes the remaining steps, the last of which is {@code closePort}. Call it once. */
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

  /** How much of {@link GroupDriver#closeExtension} this close has used. */
  public Duration extension() {
    return extension;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The view shows the result of the step.
  private void closeMachine() {
    if (!doesNotLead(view.current())) {
      log.warning(
          "Closed without a hand-over, because the hand-over did not finish within closeTimeout."
              + " The other members elect a leader when the lease has expired.");
    }
    driver.submitAsync(new Input.CloseRequested());
  }

  private void awaitTasks(Waiter waiter, Runnable closePort) {
    if (!view.current().isEnded()) {
      log.warning(
          "The member did not stop within closeTimeout and was stopped by force, which is safe."
              + " Either the process is overloaded, or a call into the transport blocks.");
      driver.abandon();
    }
    // Safety: peers may take a closed port as proof that no task of this member runs.
    waiter.await(driver.inactive(), Deadline.after(clock, driver.leaseLeft()), closePort);
  }

  private static boolean doesNotLead(NodeView current) {
    return current.role() != Role.LEADER;
  }

  private Deadline after(Duration timeout, double fraction) {
    return Deadline.after(clock, Duration.ofNanos((long) (timeout.toNanos() * fraction)));
  }
}
