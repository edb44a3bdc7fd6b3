/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import io.github.election4j.core.machine.BootstrapOptions;
import io.github.election4j.wire.Configuration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Warns for as long as a member's options could bootstrap a cluster without a majority of the
 * current voters. {@link #check} is for the timer's thread only.
 */
final class BootstrapWarnings {

  static final long REPEAT_NANOS = TimeUnit.HOURS.toNanos(1);

  /** The time that {@code members replace} gets to add a founder again before it is missed. */
  static final long REPLACEMENT_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The name of the caution in reports to operators. Scripts depend on it. */
  static final String CAUTION = "minority-bootstrap";

  private static final String TOPIC = "minority bootstrap";

  private final BootstrapOptions options;
  private final MessageSink warnings;
  private final MessageSink recoveries;

  private Configuration checked = Configuration.NONE;

  /** When the first warning is due. Empty if the options are safe for {@link #checked}. */
  private OptionalLong dueNanos = OptionalLong.empty();

  /**
   * The period of the latest warning. Periods are counted on the clock and not from the first
   * warning, so all groups of a process repeat within a second, and the log merges their lines.
   */
  private OptionalLong warnedPeriod = OptionalLong.empty();

  BootstrapWarnings(BootstrapOptions options, MessageSink warnings, MessageSink recoveries) {
    this.options = options;
    this.warnings = warnings;
    this.recoveries = recoveries;
  }

  /** For any thread. */
  boolean appliesTo(Configuration current) {
    return options.allowMinorityBootstrap(current);
  }

  /** Called once a second. */
  void check(Configuration current, long nowNanos) {
    if (!current.equals(checked)) {
      checked = current;
      onConfigurationChanged(nowNanos);
    }
    if (dueNanos.isEmpty() || nowNanos - dueNanos.getAsLong() < 0) {
      return;
    }
    long period = Math.floorDiv(nowNanos, REPEAT_NANOS);
    if (warnedPeriod.isEmpty() || warnedPeriod.getAsLong() != period) {
      warnedPeriod = OptionalLong.of(period);
      warnings.accept(TOPIC, OperatorMessages.minorityBootstrap(options, current));
    }
  }

  private void onConfigurationChanged(long nowNanos) {
    if (appliesTo(checked)) {
      dueNanos =
          OptionalLong.of(
              options.mayBeReplacingFounder(checked)
                  ? dueNanos.orElse(nowNanos + REPLACEMENT_NANOS)
                  : nowNanos);
      return;
    }
    if (warnedPeriod.isPresent()) {
      recoveries.accept(
          TOPIC,
          "This member can no longer bootstrap a second cluster without a majority of the voters.");
    }
    dueNanos = OptionalLong.empty();
    warnedPeriod = OptionalLong.empty();
  }
}
