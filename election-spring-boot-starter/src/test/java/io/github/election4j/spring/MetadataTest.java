/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.internal.settings.Setting;
import io.github.election4j.internal.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Generates the file from which IDEs complete the keys. {@code -Dgolden.update} writes it. */
@DisplayName("The starter's configuration metadata")
class MetadataTest {

  static final Path FILE =
      Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");

  /** What the starter adds to the help of a setting. */
  private static final Map<String, String> IN_SPRING =
      Map.of(
          "hand-over-on-shutdown",
          ". Spring Boot needs no such hook, because the context closes the member",
          "task-grace",
          ". Unless this setting, --close-timeout or --standalone is set, scheduled jobs get"
              + " Spring's time within 15s to 27s, and a time above 30s acts as this setting."
              + " Spring's time is spring.lifecycle.timeout-per-shutdown-phase, or the period for"
              + " which the scheduler awaits termination if that is longer",
          "close-timeout",
          ". Any value makes the starter ignore Spring's shutdown time, so scheduled jobs then get"
              + " at most 15s unless --task-grace is set");

  /** The settings whose default phrase differs in the starter. */
  private static final Map<String, String> DEFAULTS_IN_SPRING =
      Map.of(
          "task-grace", "1s for tasks, 27s for scheduled jobs",
          "close-timeout", "2s, or 40.5s with scheduled jobs");

  @Test
  @DisplayName(
      "spring-configuration-metadata.json lists every library setting and every starter property")
  void current() throws IOException {
    List<String> properties = new ArrayList<>();
    Settings.ALL.forEach(setting -> properties.add(property(setting)));
    properties.add(
        property(
            EnvironmentProperties.ENABLED,
            "java.lang.Boolean",
            "Whether this process takes part. If false, it neither votes nor leads.",
            Optional.of("true")));
    properties.add(
        property(
            EnvironmentProperties.STANDALONE,
            "java.lang.Boolean",
            "Lead without an election and without a port; only for development and tests.",
            Optional.of("false")));
    for (String indicator : List.of("election", "election-vote")) {
      properties.add(
          "  {\"name\": \"management.health.%s.enabled\", \"type\": \"java.lang.Boolean\", \"defaultValue\": \"true\", \"description\": \"Whether to enable the health indicator %s.\"}"
              .formatted(indicator, indicator));
    }
    String expected = "{\"properties\": [\n" + String.join(",\n", properties) + "\n]}\n";
    if (Boolean.getBoolean("golden.update")) {
      Files.writeString(FILE, expected);
    }
    assertEquals(expected, Files.readString(FILE), "stale; run this test with -Dgolden.update");
  }

  /** The help of a setting is written for the command, so its options become keys here. */
  private static String property(Setting setting) {
    Optional<String> value =
        setting.key().equals("hand-over-on-shutdown")
            ? Optional.of("false")
            : setting.valueIn(Election.builder());
    boolean isSwitch = setting.placeholder().isEmpty();
    String defaultText = DEFAULTS_IN_SPRING.getOrDefault(setting.key(), setting.defaultText());
    String help =
        setting.help().replace("; repeat for each", "; list each").replace("below 15s", "below 27s")
            + IN_SPRING.getOrDefault(setting.key(), "");
    String description =
        Character.toUpperCase(help.charAt(0))
            + help.substring(1)
            + (isSwitch ? "." : ". Value: " + setting.placeholder() + ".")
            + (value.isPresent() || defaultText.isEmpty() ? "" : " Default: " + defaultText + ".");
    String type = setting.isList() ? "java.util.List<java.lang.String>" : "java.lang.String";
    return property(
        plural(setting.key()),
        isSwitch ? "java.lang.Boolean" : type,
        description.replaceAll("--member\\b", "--members").replace("--", "election."),
        value);
  }

  private static String property(
      String key, String type, String description, Optional<String> defaultValue) {
    return "  {\"name\": \"election.%s\", \"type\": \"%s\", %s\"description\": %s}"
        .formatted(
            key,
            type,
            defaultValue.map(value -> "\"defaultValue\": " + quoted(value) + ", ").orElse(""),
            quoted(description));
  }

  /** The manual's properties say {@code members}, whereas the option is repeated. */
  private static String plural(String key) {
    return key.equals("member") ? "members" : key;
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
