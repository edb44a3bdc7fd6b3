/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.ElectionSettings.HandOver;
import io.github.election4j.ElectionSettings.Lease;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.internal.engine.ElectionProperties;
import io.github.election4j.internal.settings.Setting;
import io.github.election4j.internal.settings.Settings;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The manual page settings.md")
class SettingsPageTest {

  private static final Path PAGE = Path.of("..", "module-info-docs", "reference/settings.md");

  /**
   * Maps a settings record's component name to the builder's method name, where the two names
   * differ.
   */
  private static final Map<String, String> BUILDER_NAMES =
      Map.of("promise", "lease", "onShutdown", "handOverOnShutdown");

  /**
   * Matches a row of the settings table. Group 1 is the key, and group 2 has the cells with
   * defaults that are single values.
   */
  private static final Pattern ROW =
      Pattern.compile("^\\| `([a-z-]+)` \\|[^|]*\\|((?: `[^`]*` \\|)*)", Pattern.MULTILINE);

  @Test
  @DisplayName("settings.md lists exactly the keys of Settings.ALL, each with its default")
  void tableOfSettings() throws IOException {
    Map<String, String> rows = new TreeMap<>();
    ROW.matcher(Files.readString(PAGE))
        .results()
        .forEach(row -> rows.put(row.group(1), row.group(2).replaceAll("[`|]", "").strip()));

    Map<String, String> defaults = new TreeMap<>();
    for (Setting setting : Settings.ALL) {
      String text = setting.defaultText();
      boolean isOff = text.isEmpty() && setting.placeholder().isEmpty();
      // If the default is a phrase, the page may give values that occur in the phrase.
      String stated = rows.getOrDefault(setting.key(), "");
      boolean fitsPhrase =
          text.contains(" ")
              && (stated.isEmpty()
                  || List.of(text.split("[,; ]+")).containsAll(List.of(stated.split(" +"))));
      defaults.put(setting.key(), isOff ? "false" : fitsPhrase ? stated : text);
    }
    assertEquals(defaults, rows);
  }

  @Test
  @DisplayName("Each component of the ElectionSettings records has a property key in Settings.ALL")
  void tableIsComplete() {
    List<String> withoutKey =
        Stream.of(ElectionSettings.class, Timing.class, Lease.class, HandOver.class)
            .flatMap(record -> Stream.of(record.getRecordComponents()))
            .filter(component -> !component.getType().isRecord())
            .map(component -> BUILDER_NAMES.getOrDefault(component.getName(), component.getName()))
            .filter(name -> Settings.named(ElectionProperties.keyOf(name)).isEmpty())
            .toList();

    assertEquals(List.of(), withoutKey);
  }

  @Test
  @DisplayName("settings.md mentions each public method of ElectionBuilder")
  void methodsOfTheBuilder() throws IOException {
    String text = Files.readString(PAGE);
    Set<String> missing = new TreeSet<>();
    for (Method method : ElectionBuilder.class.getDeclaredMethods()) {
      boolean offered = Modifier.isPublic(method.getModifiers()) && !method.isSynthetic();
      if (offered && !Pattern.compile("[`.]" + method.getName() + "[`(]").matcher(text).find()) {
        missing.add(method.getName());
      }
    }
    assertEquals(Set.of(), missing);
  }
}
