/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

@DisplayName("Spring Boot's properties that enable health indicators")
class HealthSwitchesTest {

  private static final String NO_DEFAULTS = "management.health.defaults.enabled=false ";
  private static final String GROUP = "management.endpoint.health.group.";
  private static final String PROBES =
      "management.endpoint.health.probes.enabled=true "
          + (GROUP + "liveness.include=livenessState,election ")
          + (GROUP + "readiness.include=readinessState,electionVote ");

  @EnableAutoConfiguration
  static class Service {}

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "management.health.election.enabled=false | electionVote",
        "management.health.electionVote.enabled=false | election",
        "management.health.election-vote.enabled=false | election",
        "MANAGEMENT_HEALTH_ELECTIONVOTE_ENABLED=false | election",
        "MANAGEMENT_HEALTH_ELECTION_VOTE_ENABLED=false | election",
        NO_DEFAULTS + "| ''",
        NO_DEFAULTS + "management.health.election.enabled=true | election",
        NO_DEFAULTS + PROBES + "| election electionVote",
        NO_DEFAULTS + "MANAGEMENT_ENDPOINT_HEALTH_GROUP_OWN_INCLUDE=election | election",
        NO_DEFAULTS + GROUP + "own.exclude[0]=electionVote | electionVote",
        NO_DEFAULTS + GROUP + "own.include=* | ''"
      })
  @DisplayName(
      "Spring Boot's health properties enable and disable the health indicators 'election' and"
          + " 'electionVote'")
  void select(String settings, String expected) {
    try (ConfigurableApplicationContext service = start(settings)) {
      assertEquals(
          expected,
          Stream.of("election", "electionVote")
              .filter(name -> service.containsBean(name + "HealthIndicator"))
              .collect(Collectors.joining(" ")));
    }
  }

  @Test
  @DisplayName(
      "The application fails to start if a health group includes an indicator that is explicitly"
          + " disabled")
  void contradiction() {
    RuntimeException refusal =
        assertThrows(
            RuntimeException.class,
            () -> start(PROBES + "management.health.electionVote.enabled=false").close());

    String message = NestedExceptionUtils.getMostSpecificCause(refusal).getMessage();
    assertTrue(message.contains("'electionVote'"), message);
  }

  /** A setting in upper case is an environment variable. */
  private static ConfigurableApplicationContext start(String settings) {
    Map<String, Object> variables = new HashMap<>();
    Map<String, Object> properties = new HashMap<>();
    Arrays.stream(settings.split(" "))
        .map(setting -> setting.split("="))
        .forEach(pair -> (pair[0].contains(".") ? properties : variables).put(pair[0], pair[1]));
    StandardEnvironment environment = new StandardEnvironment();
    String source = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    environment
        .getPropertySources()
        .replace(source, new SystemEnvironmentPropertySource(source, variables));
    return new SpringApplicationBuilder(Service.class)
        .web(WebApplicationType.NONE)
        .environment(environment)
        .properties(properties)
        .run(
            "--election.standalone=true",
            "--spring.main.banner-mode=off",
            "--logging.level.root=off");
  }
}
