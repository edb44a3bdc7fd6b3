/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.cli.console.Arguments;
import io.github.election4j.cli.console.UsageException;
import io.github.election4j.cli.supervision.LeaderProgram;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The options of election run")
class RunOptionsTest {

  @Test
  @DisplayName(
      "election run treats all arguments after -- as the supervised program's command line, even"
          + " those that look like options")
  void program() throws UsageException {
    LeaderProgram.Plan plan = read("--", "job", "--grace", "--", "x y").orElseThrow();
    assertEquals(List.of("job", "--grace", "--", "x y"), plan.program());
    assertEquals(Duration.ofSeconds(5), plan.grace());
    assertFalse(plan.restart());
    plan = read("--grace", "200ms", "--restart", "--", "job").orElseThrow();
    assertEquals(Duration.ofMillis(200), plan.grace());
    assertTrue(plan.restart());
  }

  @ParameterizedTest
  @CsvSource({
    "--drift 0.1, 2000",
    "--timing local, 150",
    "--lease 600ms, 2000",
    "--timing local --lease 600ms, 600",
    "--stretch-up-to shared, 500",
    "--timing wide --stretch-up-to 9s, 9000"
  })
  @DisplayName(
      "Adaptive timeouts grow up to --stretch-up-to (2 s by default), and stay fixed if only"
          + " --timing is given")
  void ceiling(String options, long millis) throws UsageException {
    String words = "--id a --member a=127.0.0.1:1 --state unused " + options;
    Arguments arguments = RunOptions.all().parse(List.of(words.split(" ")), Map.of());
    arguments.collectFaults();
    Duration ceiling = RunOptions.describe(arguments).get("default").stretchUpTo();
    arguments.refuseFaults();
    assertEquals(Duration.ofMillis(millis), ceiling);
  }

  private static Optional<LeaderProgram.Plan> read(String... words) throws UsageException {
    Arguments arguments = RunOptions.all().parse(List.of(words), Map.of());
    arguments.collectFaults();
    Optional<LeaderProgram.Plan> plan =
        RunOptions.program(arguments, List.of(Election.builder("a")));
    arguments.refuseFaults();
    return plan;
  }
}
