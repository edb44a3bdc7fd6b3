/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.ConfigurationException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Shows the faults of the settings in place of the stack trace of a failed start. */
final class SettingsFailureAnalyzer extends AbstractFailureAnalyzer<ConfigurationException> {

  @Override
  protected FailureAnalysis analyze(Throwable failure, ConfigurationException faults) {
    return new FailureAnalysis(
        faults.getMessage(),
        "Correct the properties election.*. A replica needs only election.replicas."
            + " With election.enabled=false it neither votes nor leads.",
        faults);
  }
}
