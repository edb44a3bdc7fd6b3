/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.OnFailure;
import io.github.election4j.Registration;
import io.github.election4j.Role;
import io.github.election4j.core.driver.context.DriverContext;
import io.github.election4j.core.driver.context.Eligibility;
import io.github.election4j.core.driver.context.Eligibility.Reason;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.work.Backoff;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Makes a member ineligible to lead while one of its tasks has failed or is hanging. Confined to
 * the driver's executor.
 *
 * <p>A task may hang forever, while the member's other tasks could still run. A hanging task
 * therefore keeps the member ineligible only as long as another member leads. If no other member
 * leads, this member becomes eligible as a last resort. After a back-off period it becomes
 * ineligible again, to give the other members another chance.
 */
final class TaskEligibility {

  /**
   * After this many election timeouts without a leader, this member stops expecting another member
   * to lead, and becomes eligible despite its hanging task.
   */
  private static final int VACANT_TIMEOUTS = 3;

  private final DriverContext context;
  private final Eligibility eligibility;
  private final Supplier<NodeView> view;
  private final Supplier<Timing> timing;

  private final Backoff backoff = new Backoff(OnFailure.resign());

  /**
   * Present while this member is eligible despite a hanging task, because no other member leads.
   * Holds the timer that makes the member ineligible again.
   */
  private Optional<Registration> lastResort = Optional.empty();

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
  }

  void setResigned(boolean resigned) {
    eligibility.set(Reason.TASK_FAILED, resigned);
  }

  void setHanging(boolean hangs) {
    if (hangs == hanging) {
      return;
    }
    hanging = hangs;
    if (hangs) {
      stayOut();
      scheduleCheck();
    } else {
      endLastResort();
      backoff.reset();
      eligibility.set(Reason.TASK_HANGS, false);
    }
  }

  private void stayOut() {
    boolean othersMayLead =
        view.get().cluster().configuration().members().stream()
            .anyMatch(member -> member.mayLead() && !member.id().equals(context.log().member()));
    endLastResort();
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
      context.executeAfter(delayNanos, this::check);
    }
  }

  private void check() {
    checkScheduled = false;
    NodeView now = view.get();
    if (!hanging || now.isEnded()) {
      endLastResort();
      return;
    }
    if (now.leader().isEmpty()) {
      if (isOut() && ++vacantChecks >= VACANT_TIMEOUTS) {
        becomeLastResort();
      }
    } else if (now.role() != Role.LEADER || lastResort.isEmpty()) {
      stayOut();
    }
    scheduleCheck();
  }

  private void becomeLastResort() {
    long nanos = backoff.next();
    endLastResort();
    lastResort = Optional.of(context.executeAfter(nanos, this::stayOut));
    context
        .log()
        .warning(
            "eligible although a task hangs",
            "No other member leads, so this member is eligible for %d ms even though a task is hanging. That task cannot run again until it returns. Make it return when it is interrupted, or restart the process."
                .formatted(nanos / 1_000_000));
    eligibility.set(Reason.TASK_HANGS, false);
  }

  private void endLastResort() {
    lastResort.ifPresent(Registration::close);
    lastResort = Optional.empty();
  }
}
