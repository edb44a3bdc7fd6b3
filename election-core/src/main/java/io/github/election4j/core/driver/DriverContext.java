/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.ElectionSettings;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.platform.Clock;
import io.github.election4j.core.platform.Scheduler;
import java.util.function.Consumer;

/**
 * What every part of one driver may use, in place of the driver itself.
 *
 * @param jobGraceNanos how long a hand-over waits for scheduled jobs
 * @param inputs steps the machine at once. The caller must be a task of {@code executor}, and must
 *     not be executing an effect: that one would be overtaken by the effects of the new step
 */
record DriverContext(
    Clock clock,
    Scheduler scheduler,
    SerialExecutor executor,
    ElectionSettings settings,
    long jobGraceNanos,
    MemberLog log,
    GroupListener listener,
    Consumer<Input> inputs) {

  /** Steps the machine after the present task, or at once if there is none. For any thread. */
  void submit(Input input) {
    executor.execute(() -> inputs.accept(input));
  }
}
