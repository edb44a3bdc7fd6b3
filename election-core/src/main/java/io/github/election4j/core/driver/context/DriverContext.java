/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import static java.util.Objects.requireNonNull;

import io.github.election4j.ElectionSettings;
import io.github.election4j.Registration;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.platform.Clock;
import io.github.election4j.core.platform.Scheduler;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * What every part of one driver may use, in place of the driver itself.
 *
 * @param inputs steps the machine at once. The caller must be a task of {@code executor}, and must
 *     not be executing an effect: that one would be overtaken by the effects of the new step
 */
public record DriverContext(
    Clock clock,
    Scheduler scheduler,
    SerialExecutor executor,
    ElectionSettings settings,
    MemberLog log,
    GroupListener listener,
    Consumer<Input> inputs) {

  /** Steps the machine after the present task, or at once if there is none. For any thread. */
  public void submit(Input input) {
    executor.execute(() -> inputs.accept(input));
  }

  /** Runs a task in the executor after a delay, unless the executor closes the result first. */
  public Registration executeAfter(long delayNanos, Runnable task) {
    // The scheduler cannot remove a task, so a cancelled one must not keep the election alive.
    AtomicReference<Optional<Runnable>> due = new AtomicReference<>(Optional.empty());
    due.set(
        Optional.of(
            () ->
                executor.execute(
                    () -> requireNonNull(due.get()).ifPresent(pending -> task.run()))));
    scheduler.schedule(delayNanos, () -> requireNonNull(due.get()).ifPresent(Runnable::run));
    return () -> due.set(Optional.empty());
  }
}
