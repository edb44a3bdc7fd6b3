/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs one member with Micronaut 5, calls the liveness check, and sends SIGTERM during a run. */
@DisplayName("The manual's Micronaut example, started with Micronaut.run()")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
class MicronautRecipeTest extends RecipeContract {

  private static final String CLASS_PATH = System.getProperty("java.class.path");

  @Override
  List<String> arguments(Path properties, int httpPort) {
    return List.of(
        "-Dmicronaut.config.files=" + properties,
        "-Dmicronaut.server.host=127.0.0.1",
        "-Dmicronaut.server.port=" + httpPort,
        "-Dmicronaut.lifecycle.graceful-shutdown.enabled=true",
        // A run must be able to finish even if it takes longer than this.
        "-Dmicronaut.lifecycle.graceful-shutdown.grace-period=1ms",
        "-Dendpoints.health.details-visible=ANONYMOUS",
        "-cp",
        CLASS_PATH,
        MicronautService.class.getName());
  }

  @Override
  String livenessPath() {
    return "/health/liveness";
  }

  @Override
  String readinessPath() {
    return "/health/readiness";
  }

  @Override
  void assertStartedInOrder(String output) {
    assertTrue(output.contains("before the server: eligible=false"), output);
  }

  @Override
  String outcomeOfTextBelowAList() {
    return "b=127.0.0.1";
  }

  @Test
  @DisplayName(
      "A Micronaut application without an HTTP server runs its job, and waits for the job to"
          + " finish after SIGTERM")
  void withoutAServer() throws Exception {
    String classPath =
        Stream.of(CLASS_PATH.split(File.pathSeparator))
            .filter(jar -> !jar.contains("netty") && !jar.contains("micronaut-http-server"))
            .collect(Collectors.joining(File.pathSeparator));
    launch(List.of("-cp", classPath, MicronautService.class.getName()));
    await("started: eligible=true");
    assertFinishesAfterSigterm();
  }
}
