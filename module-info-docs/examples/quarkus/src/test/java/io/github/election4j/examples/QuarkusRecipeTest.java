/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisplayName("The manual's Quarkus example, started from quarkus-run.jar")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
class QuarkusRecipeTest extends RecipeContract {

  @Override
  List<String> arguments(Path properties, int httpPort) {
    return List.of(
        "-Dquarkus.http.host=127.0.0.1",
        "-Dquarkus.http.port=" + httpPort,
        "-Dquarkus.datasource.jdbc.url=" + Console.DATABASE,
        // A run must be able to finish even if it takes longer than this.
        "-Dquarkus.shutdown.timeout=1s",
        "-jar",
        Path.of("target", "quarkus-app", "quarkus-run.jar").toAbsolutePath().toString());
  }

  @Override
  String livenessPath() {
    return "/q/health/live";
  }

  @Override
  String readinessPath() {
    return "/q/health/ready";
  }

  @Override
  String outcomeOfTextBelowAList() {
    return "given with the list";
  }

  @Test
  @DisplayName(
      "The Quarkus example fails to start if an expression in a setting cannot be expanded")
  void unknownExpression() throws Exception {
    start("election.tls-cert=${no.such.key}");
    assertRefused("no.such.key");
  }
}
