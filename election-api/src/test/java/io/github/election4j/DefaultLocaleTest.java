/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.internal.settings.SettingValues;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Numbers in a JVM whose locale is not English")
@Isolated("it changes the default locale")
class DefaultLocaleTest {

  private final Locale original = Locale.getDefault(Locale.Category.FORMAT);

  @AfterEach
  void restoreLocale() {
    Locale.setDefault(Locale.Category.FORMAT, original);
  }

  @ParameterizedTest
  @ValueSource(strings = {"de-DE", "tr-TR", "fa-IR"})
  @DisplayName("A duration is printed with a decimal point and ASCII digits in every locale")
  void durations(String locale) {
    Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag(locale));
    ElectionSettings tooShort =
        Election.builder()
            .timing(ElectionSettings.Timing.LOCAL)
            .heartbeatInterval(Duration.ofMillis(50))
            .lease(Duration.ofMillis(122))
            .settings();

    String faults = new SettingsRules(tooShort).check().toString();

    assertTrue(faults.contains("now 99.8 ms"), faults);
    assertEquals("122.7ms", SettingValues.text(Duration.ofNanos(122_700_000)));
    assertEquals("250ms", SettingValues.text(Duration.ofMillis(250)));
  }
}
