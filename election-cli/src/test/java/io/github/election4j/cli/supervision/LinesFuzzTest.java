/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.supervision;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Fuzzing of the event line parsers")
class LinesFuzzTest {

  private static final String EVENT =
      "{\"at\":\"2026-01-01T00:00:00.000001Z\",\"member\":\"a\",\"group\":\"g\","
          + "\"event\":\"%s\",\"term\":7,\"leader\":null,\"role\":\"leader\"%s}";

  private static final List<String> LINES =
      List.of(
          EVENT.formatted("leadership-gained", ""),
          EVENT.formatted("program-started", ",\"pid\":4711"),
          EVENT.formatted("events-left-out", ",\"count\":3"),
          EVENT.formatted("warning", ",\"message\":\"\\u001b \\\" x\""));

  @Test
  @DisplayName(
      "A randomly corrupted event line is either parsed or refused with an"
          + " IllegalArgumentException")
  void changed() {
    Random random = new Random(3);
    for (int round = 0; round < 1_500; round++) {
      byte[] line = LINES.get(random.nextInt(LINES.size())).getBytes(StandardCharsets.UTF_8);
      byte[] other = LINES.get(random.nextInt(LINES.size())).getBytes(StandardCharsets.UTF_8);
      for (int change = random.nextInt(4); change > 0; change--) {
        line[random.nextInt(line.length)] =
            random.nextBoolean() ? (byte) random.nextInt() : other[random.nextInt(other.length)];
      }
      LinesFuzzTarget.fuzzerTestOneInput(line);
    }
  }
}
