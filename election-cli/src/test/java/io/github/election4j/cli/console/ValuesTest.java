/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.election4j.spi.PropertyValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The parsing of option values")
class ValuesTest {

  @ParameterizedTest
  @CsvSource({
    "1us,1000",
    "50ms,50000000",
    "2s,2000000000",
    "60m,3600000000000",
    "0.5s,500000000",
    "1.5ms,1500000",
    "0.001us,1",
    "1h,3600000000000",
    "1 s,1000000000",
    "PT20S,20000000000"
  })
  @DisplayName("A duration is parsed from a number with a unit, or from the ISO 8601 format")
  void readsDurations(String text, long nanos) {
    assertEquals(Duration.ofNanos(nanos), PropertyValues.duration(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "50",
        "ms",
        "0ms",
        "-1s",
        "1.s",
        ".5s",
        "1.5.5s",
        "1,5s",
        "0.0001us",
        "60.1m",
        "61m",
        "2h",
        "PT-1S",
        "99999999999999999999s",
        "٣s"
      })
  @DisplayName("A duration is refused if it is malformed, not positive, or longer than an hour")
  void refusesDurations(String text) {
    assertRefused("duration", text, PropertyValues::duration);
  }

  @Test
  @DisplayName(
      "A range of durations is accepted only if it consists of two durations, with the shorter"
          + " duration first")
  void readsRanges() {
    assertEquals(
        new PropertyValues.DurationRange(Duration.ofMillis(150), Duration.ofSeconds(1)),
        PropertyValues.durationRange("150ms..1s"));
    for (String text : List.of("150ms", "150ms..", "..1s", "2s..1s", "150..300", "1s..2s..3s")) {
      assertRefused("range", text, PropertyValues::durationRange);
    }
  }

  @Test
  @DisplayName(
      "An integer option is accepted only if the value is within bounds and written in ASCII"
          + " digits")
  void readsWholeNumbers() throws UsageException {
    assertEquals(7, arguments("7").get("heartbeat", PropertyValues.wholeNumber(1, 7), 1));
    for (String text : List.of("0", "8", "x", "", "1.0", "\u0663", "99999999999")) {
      assertRefused("whole number", text, PropertyValues.wholeNumber(1, 7));
    }
  }

  @Test
  @DisplayName("A fraction is accepted only if it is at least 0 and less than 1")
  void readsFractions() {
    assertEquals(0.25, PropertyValues.fraction("0.25"));
    assertEquals(0.0, PropertyValues.fraction("0"));
    for (String text : List.of("1", "-0.1", "NaN", "\u0660.\u0661", "x", "")) {
      assertRefused("fraction", text, PropertyValues::fraction);
    }
  }

  @Test
  @DisplayName("An option value that must be a name is rejected unless it is a valid member id")
  void readsNames() {
    assertEquals("eu-west.1:a_b", PropertyValues.name("eu-west.1:a_b"));
    for (String text : List.of("", " ", "-a", "a b", "ä", "a\n", "x".repeat(129))) {
      assertRefused("name", text, PropertyValues::name);
    }
  }

  @Test
  @DisplayName(
      "An option value that must be a directory is rejected if it is blank or is not a valid path")
  void readsDirectories() {
    assertEquals(Path.of("some", "where"), PropertyValues.directory("some/where"));
    for (String text : List.of("", " ", "a\0b")) {
      assertRefused("directory", text, PropertyValues::directory);
    }
  }

  @Test
  @DisplayName(
      "An omitted option has its default value, and omitting a required option is a usage error")
  void knowsWhatIsRequired() throws UsageException {
    Arguments none = Options.COMMON.add("id ID | an id").parse(List.of(), Map.of());
    assertEquals("x", none.get("id", PropertyValues::name, "x"));
    assertEquals(Optional.empty(), none.optional("id", PropertyValues::name));
    assertWording(
        "value: missing",
        assertThrows(UsageException.class, () -> none.required("id", PropertyValues::name))
            .getMessage());
  }

  private static Arguments arguments(String value) throws UsageException {
    return Options.COMMON.add("heartbeat TIME | ").parse(List.of("--heartbeat", value), Map.of());
  }

  private static void assertRefused(String kind, String value, Function<String, ?> reader) {
    UsageException refused =
        assertThrows(UsageException.class, () -> arguments(value).required("heartbeat", reader));
    assertWording("value: " + kind, refused.getMessage().replace(TextFile.quote(value), "'TEXT'"));
  }
}
