/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ConfigurationException.Fault;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The refusal of very long settings")
class LongInputTest {

  private static String refusal(String key, String value) {
    ElectionBuilder builder = Election.builderFrom(Map.of("e." + key, value), "e");
    return assertThrows(ConfigurationException.class, builder::start).getMessage();
  }

  @ParameterizedTest
  @ValueSource(strings = {"id", "group", "lease", "replicas", "service-address"})
  @DisplayName("An error repeats only the start and the end of a long value")
  void longValue(String key) {
    String message = refusal(key, "\u00a7".repeat(100_000));

    long repeated = message.chars().filter(sign -> sign == '\u00a7').count();
    assertTrue(repeated > 0 && repeated <= 600, message);
    assertTrue(message.contains(key + " is '\u00a7"), message);
  }

  @Test
  @DisplayName("A message lists only the first of many errors, and faults() has them all")
  void manyErrors() {
    List<Fault> faults = Collections.nCopies(10_000, new Fault("id", "'x'", "expected a number"));

    ConfigurationException refused = new ConfigurationException(faults);

    List<String> lines = refused.getMessage().lines().toList();
    assertTrue(refused.getMessage().length() < 5_000);
    assertEquals("the configuration has 10000 errors:", lines.getFirst());
    assertEquals(
        "  further errors that are not shown: " + (10_000 - (lines.size() - 2)), lines.getLast());
    assertEquals(faults, refused.faults());
  }
}
