/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.internal.engine.ElectionPlan;
import io.github.election4j.internal.settings.Setting;
import io.github.election4j.internal.settings.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests each key in the settings table by setting it to a non-default value. The test generates the
 * alternative spellings without {@code Spellings}, because that class is under test.
 */
@DisplayName("Alternative spellings of property keys")
class SpelledKeysTest {

  private static final int RANDOM_SPELLINGS = 20;

  private static final Map<String, String> BASE =
      Map.of("id", "a", "member", "a=h:1", "state", "s");

  /**
   * The test value for each setting. The lookup tries the setting's key first and its placeholder
   * (such as {@code TIME}) second, so most new settings do not need an entry here.
   */
  private static final Map<String, String> VALUES =
      Map.ofEntries(
          Map.entry("", "true"),
          Map.entry("eligible", "false"),
          Map.entry("rehearse", "false"),
          Map.entry("trusted-network", "false"),
          Map.entry("hand-over-on-shutdown", "false"),
          Map.entry("ID", "a"),
          Map.entry("ID=HOST:PORT", "a=h:1,b=h:2"),
          Map.entry("NAME", "other"),
          Map.entry("URL", "https://a:8443"),
          Map.entry("DIR", "other"),
          Map.entry("FILE", "other.pem"),
          Map.entry("SHA256", "00"),
          Map.entry("HOST:PORT", "h:3"),
          Map.entry("NAME:PORT", "localhost:3"),
          Map.entry("N", "2"),
          Map.entry("TIME", "PT3S"),
          Map.entry("MIN..MAX", "1s..2s"),
          Map.entry("FRACTION", "0.05"),
          Map.entry("PRESET", "WIDE"),
          Map.entry("WHEN", "WHEN_ELECTED"),
          Map.entry("FROM", "NONE"));

  static Stream<String> keys() {
    return Settings.ALL.stream().map(Setting::key);
  }

  @ParameterizedTest
  @MethodSource("keys")
  @DisplayName(
      "Each property key changes the configuration, and has the same effect when it is spelled as"
          + " an environment variable")
  void hasEffect(String key) {
    assertSameEffect(key, List.of(usual(names(key).getFirst()).getLast()));
  }

  @ParameterizedTest
  @MethodSource("keys")
  @Tag("thorough")
  @DisplayName(
      "Each property key has the same effect in camel case and with hyphens, dots or underscores,"
          + " whether read from a function or a map")
  void usualSpellings(String key) {
    assertSameEffect(key, names(key).stream().flatMap(words -> usual(words).stream()).toList());
  }

  private static void assertSameEffect(String key, List<String> spellings) {
    String expected = outcome(key, Optional.of(key), SpelledKeysTest::fromFunction);
    assertNotEquals(
        outcome(key, Optional.empty(), SpelledKeysTest::fromFunction), expected, "ignored");

    for (String spelling : spellings) {
      assertEquals(
          expected, outcome(key, Optional.of(spelling), SpelledKeysTest::fromFunction), spelling);
      assertEquals(
          expected, outcome(key, Optional.of(spelling), SpelledKeysTest::fromMap), spelling);
    }
  }

  @ParameterizedTest
  @MethodSource("keys")
  @Tag("thorough")
  @DisplayName(
      "A property key in a map has the same effect with any mix of letter case and separators, but"
          + " a misspelt key is refused")
  void anySpelling(String key) {
    SplittableRandom random = new SplittableRandom(key.hashCode());
    String expected = outcome(key, Optional.of(key), SpelledKeysTest::fromMap);

    for (int round = 0; round < RANDOM_SPELLINGS; round++) {
      List<List<String>> names = names(key);
      String spelling = mixed(names.get(random.nextInt(names.size())), random);
      assertEquals(
          expected, outcome(key, Optional.of(spelling), SpelledKeysTest::fromMap), spelling);

      String typo =
          new StringBuilder(spelling).insert(random.nextInt(spelling.length()), 'q').toString();
      String refusal = outcome(key, Optional.of(typo), SpelledKeysTest::fromMap);
      assertTrue(refusal.contains(typo + " is not a setting"), refusal);
    }
  }

  /** Splits the key and the setting's alternative names into lower-case words. */
  private static List<List<String>> names(String key) {
    return Stream.concat(Stream.of(key), Settings.named(key).orElseThrow().otherNames().stream())
        .map(name -> Stream.of(name.split("-|(?=[A-Z])")).map(SpelledKeysTest::lower).toList())
        .toList();
  }

  private static List<String> usual(List<String> words) {
    List<String> rest = words.subList(1, words.size());
    String camel =
        words.getFirst() + String.join("", rest.stream().map(SpelledKeysTest::capital).toList());
    List<String> spellings = new ArrayList<>(List.of(camel, capital(camel)));
    for (String separator : List.of("-", ".", "_", "")) {
      spellings.add(String.join(separator, words));
      if (!rest.isEmpty()) {
        spellings.add(words.getFirst() + "." + String.join(separator, rest));
      }
    }
    spellings.add(String.join("_", words).toUpperCase(Locale.ROOT));
    return spellings;
  }

  private static String mixed(List<String> words, SplittableRandom random) {
    StringBuilder text = new StringBuilder();
    for (String word : words) {
      text.append(text.isEmpty() ? "" : List.of("-", ".", "_", "").get(random.nextInt(4)));
      text.append(
          List.of(word, capital(word), word.toUpperCase(Locale.ROOT)).get(random.nextInt(3)));
    }
    return text.toString();
  }

  private static String lower(String word) {
    return word.toLowerCase(Locale.ROOT);
  }

  private static String capital(String word) {
    return Character.toUpperCase(word.charAt(0)) + word.substring(1);
  }

  private static ElectionBuilder fromFunction(Map<String, String> properties) {
    return Election.builderFrom(properties::get);
  }

  private static ElectionBuilder fromMap(Map<String, String> properties) {
    return Election.builderFrom(properties, "");
  }

  /**
   * Returns a description of everything that the engine receives, or the configuration errors if
   * there are any. The quoted key is removed, so that the results for different spellings can be
   * compared.
   */
  private static String outcome(
      String key, Optional<String> spelling, Function<Map<String, String>, ElectionBuilder> form) {
    Setting setting = Settings.named(key).orElseThrow();
    Map<String, String> properties = new HashMap<>(BASE);
    properties.remove(key);
    spelling.ifPresent(given ->
        properties.put(given, VALUES.getOrDefault(key, VALUES.get(setting.placeholder()))));
    ElectionBuilder builder = form.apply(properties);
    if (!key.equals("transport")) {
      builder.transport(new PlainTransport(address -> Optional.empty()));
    }
    try {
      ElectionPlan plan = builder.plan();
      return List.of(
              plan.group(),
              plan.self(),
              plan.members(),
              plan.times(),
              plan.work(),
              plan.plugins().storage())
          .toString();
    } catch (ConfigurationException refused) {
      return refused.getMessage().replaceAll(" \\(given as [^)]*\\)", "");
    }
  }
}
