/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionSettings.Timing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The table of timing presets in settings.md")
class TimingPageTest {

  private static final Path PAGES = Path.of("..", "module-info-docs");

  @Test
  @DisplayName(
      "settings.md states the correct durations and the tolerated heartbeat delay for each timing"
          + " preset")
  void presets() throws Exception {
    String time = "([\\d.]+ m?s) \\|";
    List<MatchResult> rows =
        rows(
            "reference/settings.md",
            "(`[A-Z]+`|none).*?\\| "
                + time
                + " ([\\d.]+) to "
                + time
                + " "
                + time
                + ".*\\| "
                + time);
    assertEquals(4, rows.size());
    for (MatchResult row : rows) {
      ElectionSettings settings = preset(row.group(1));
      Timing timing = settings.timing();
      assertEquals(
          List.of(
              timing.heartbeatInterval(),
              timing.minElectionTimeout(),
              timing.maxElectionTimeout(),
              settings.lease().promise()),
          List.of(
              time(row.group(2)),
              time(row.group(3) + row.group(4).replaceAll(".* ", " ")),
              time(row.group(4)),
              time(row.group(5))),
          row::group);
      double late = time(row.group(6)).toNanos() / (double) bearable(settings).toNanos();
      assertTrue(late <= 1 && late > 0.9, row::group);
    }
  }

  private static ElectionSettings preset(String name) throws ReflectiveOperationException {
    ElectionBuilder builder = Election.builder("a");
    if (!name.equals("none")) {
      builder.timing((Timing) Timing.class.getField(name.replace("`", "")).get(null));
    }
    return builder.settings();
  }

  /** Returns how late a heartbeat may be before the lease expires. */
  private static Duration bearable(ElectionSettings settings) {
    return settings.lease().length().minus(settings.timing().heartbeatInterval());
  }

  private static Duration time(String text) {
    String[] numberAndUnit = text.split(" ");
    double number = Double.parseDouble(numberAndUnit[0]);
    return Duration.ofMillis(Math.round(numberAndUnit[1].equals("s") ? 1_000 * number : number));
  }

  private static List<MatchResult> rows(String page, String pattern) throws IOException {
    return Pattern.compile("(?m)^\\| " + pattern + "$")
        .matcher(Files.readString(PAGES.resolve(page)))
        .results()
        .toList();
  }
}
