/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.OnFailure;
import io.github.election4j.Role;
import io.github.election4j.core.driver.Eligibility.Reason;
import io.github.election4j.core.machine.NodeView;
import java.util.function.Supplier;

/**
 * Keeps a member from leading while its tasks cannot work. Confined to the executor.
 *
 * <p>A run may hang for ever, and the member may have other tasks. So it stays out only while
 * another member leads. If none does, it leads as a last resort, and offers the leadership again
 * with back-off.
 */
final class TaskEligibility implements TaskTracker.Obstacles {

  /** After so many election timeouts without a leader, no other member is expected to lead. */
  private static final int VACANT_TIMEOUTS = 3;

  private final DriverContext context;
  private final Eligibility eligibility;
  private final Supplier<NodeView> view;
  private final Supplier<Timing> timing;

  /** Waits while this member is the last resort. */
  private final Backoff lastResort;

  private boolean hanging;
  private boolean checkScheduled;
  private int vacantChecks;

  TaskEligibility(
      DriverContext context,
      Eligibility eligibility,
      Supplier<NodeView> view,
      Supplier<Timing> timing) {
    this.context = context;
    this.eligibility = eligibility;
    this.view = view;
    this.timing = timing;
    lastResort = new Backoff(context, OnFailure.resign());
  }

  @Override
  public void update(boolean staysOut, boolean hangs) {
    eligibility.set(Reason.TASK_FAILED, staysOut);
    if (hangs == hanging) {
      return;
    }
    hanging = hangs;
    if (hangs) {
      stayOut();
      scheduleCheck();
    } else {
      lastResort.cancel();
      lastResort.reset();
      eligibility.set(Reason.TASK_HANGS, false);
    }
  }

  private void stayOut() {
    boolean othersMayLead =
        view.get().cluster().configuration().members().stream()
            .anyMatch(member -> member.mayLead() && !member.id().equals(context.log().member()));
    lastResort.cancel();
    vacantChecks = 0;
    if (othersMayLead && !isOut()) {
      context
          .log()
          .warning(
              "A task is hanging. This member leaves the leadership to the other members until the"
                  + " task returns.");
    }
    eligibility.set(Reason.TASK_HANGS, othersMayLead);
  }

  private boolean isOut() {
    return eligibility.reasons().contains(Reason.TASK_HANGS);
  }

  private void scheduleCheck() {
    if (!checkScheduled) {
      checkScheduled = true;
      long delayNanos = timing.get().maxElectionTimeout().toNanos();
      context.scheduler().schedule(delayNanos, () -> context.executor().execute(this::check));
    }
  }

  private void check() {
    checkScheduled = false;
    NodeView now = view.get();
    if (!hanging || now.isEnded()) {
      lastResort.cancel();
      return;
    }
    if (now.leader().isEmpty()) {
      if (isOut() && ++vacantChecks >= VACANT_TIMEOUTS) {
        becomeLastResort();
      }
    } else if (now.role() != Role.LEADER || !lastResort.isWaiting()) {
      stayOut();
    }
    scheduleCheck();
  }

  private void becomeLastResort() {
    long millis = lastResort.schedule(this::stayOut) / 1_000_000;
    context
        .log()
        .warning(
            "eligible although a task hangs",
            "No other member leads, so this member is eligible for %d ms even though a task is hanging. That task cannot run again until it returns. Make it return when it is interrupted, or restart the process."
                .formatted(millis));
    eligibility.set(Reason.TASK_HANGS, false);
  }
}
