/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import static java.util.Objects.requireNonNull;

import io.github.election4j.Registration;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.platform.Clock;
import io.github.election4j.core.platform.Scheduler;
import io.github.election4j.internal.engine.ElectionPlan;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The services that a driver's components use, so that they need no reference to the driver.
 *
 * @param inputs passes an input to the state machine immediately. The caller must be running in
 *     {@code executor}. It must not be executing an effect, because the effects of the new input
 *     would overtake that effect
 */
public record DriverContext(
    Clock clock,
    Scheduler scheduler,
    SerialExecutor executor,
    ElectionPlan plan,
    MemberLog log,
    GroupListener listener,
    Consumer<Input> inputs) {

  /**
   * Passes {@code input} to the state machine after the executor's current task, or immediately if
   * the executor is idle. May be called on any library thread.
   */
  public void submit(Input input) {
    executor.execute(() -> inputs.accept(input));
  }

  /**
   * Runs {@code task} in the executor after a delay. Closing the returned registration from within
   * the executor cancels the task, if it has not run yet.
   */
  public Registration executeAfter(long delayNanos, Runnable task) {
    // The scheduler cannot remove a scheduled task. It therefore holds only this reference, which
    // is cleared on cancellation so that the election can be garbage-collected.
    AtomicReference<Optional<Runnable>> due = new AtomicReference<>(Optional.empty());
    due.set(
        Optional.of(() ->
            executor.execute(() -> requireNonNull(due.get()).ifPresent(pending -> task.run()))));
    scheduler.schedule(delayNanos, () -> requireNonNull(due.get()).ifPresent(Runnable::run));
    return () -> due.set(Optional.empty());
  }
}
