/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.ConfigurationException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/** Shows the faults of the settings in place of the stack trace of a failed start. */
final class SettingsFailureAnalyzer extends AbstractFailureAnalyzer<ConfigurationException> {
  private final boolean mayBeDeployed;

  /** {@code environment} is null if the start has failed before there was a context. */
  SettingsFailureAnalyzer(Environment environment) {
    mayBeDeployed =
        !(environment instanceof ConfigurableEnvironment known)
            || new ElectionEnvironment(known).mayBeDeployed();
  }

  @Override
  protected FailureAnalysis analyze(Throwable failure, ConfigurationException faults) {
    return new FailureAnalysis(
        faults.getMessage(),
        "Correct the properties election.*. A replica needs only election.replicas."
            + (mayBeDeployed ? "" : StandaloneAdvice.TEXT)
            + " With election.enabled=false it neither votes nor leads.",
        faults);
  }
}
