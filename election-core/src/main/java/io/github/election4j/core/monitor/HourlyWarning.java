/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A warning that is repeated every hour until its cause ends. For the timer's thread only. */
final class HourlyWarning {

  static final long REPEAT_NANOS = TimeUnit.HOURS.toNanos(1);

  private final String topic;
  private final MessageSink warnings;
  private final MessageSink recoveries;

  /**
   * The period of the latest warning. Periods are counted on the clock and not from the first
   * warning, so all groups of a process repeat within a second, and the log merges their lines.
   */
  private OptionalLong warnedPeriod = OptionalLong.empty();

  HourlyWarning(String topic, MessageSink warnings, MessageSink recoveries) {
    this.topic = topic;
    this.warnings = warnings;
    this.recoveries = recoveries;
  }

  /** Warns if the cause {@code holds}, and reports {@code recovery} once when it has ended. */
  void update(boolean holds, long nowNanos, Supplier<String> warning, String recovery) {
    long period = Math.floorDiv(nowNanos, REPEAT_NANOS);
    if (holds && !warnedPeriod.equals(OptionalLong.of(period))) {
      warnedPeriod = OptionalLong.of(period);
      warnings.accept(topic, warning.get());
    } else if (!holds && warnedPeriod.isPresent()) {
      warnedPeriod = OptionalLong.empty();
      recoveries.accept(topic, recovery);
    }
  }
}
