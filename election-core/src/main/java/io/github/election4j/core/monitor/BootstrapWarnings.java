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

  /** The time that {@code members replace} gets to add a founder again before it is missed. */
  static final long REPLACEMENT_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The name of the caution in reports to operators. Scripts depend on it. */
  static final String CAUTION = "minority-bootstrap";

  private final BootstrapOptions options;
  private final HourlyWarning warning;

  private Configuration checked = Configuration.NONE;

  /** When the first warning is due. Empty if the options are safe for {@link #checked}. */
  private OptionalLong dueNanos = OptionalLong.empty();

  BootstrapWarnings(BootstrapOptions options, MessageSink warnings, MessageSink recoveries) {
    this.options = options;
    warning = new HourlyWarning("minority bootstrap", warnings, recoveries);
  }

  /** For any thread. */
  boolean appliesTo(Configuration current) {
    return options.allowMinorityBootstrap(current);
  }

  /** Called once a second. */
  void check(Configuration current, long nowNanos) {
    if (!current.equals(checked)) {
      checked = current;
      long due =
          options.mayBeReplacingFounder(current)
              ? dueNanos.orElse(nowNanos + REPLACEMENT_NANOS)
              : nowNanos;
      dueNanos = appliesTo(current) ? OptionalLong.of(due) : OptionalLong.empty();
    }
    warning.update(
        dueNanos.isPresent() && nowNanos - dueNanos.getAsLong() >= 0,
        nowNanos,
        () -> OperatorMessages.minorityBootstrap(options, current),
        "This member can no longer bootstrap a second cluster without a majority of the voters.");
  }
}
