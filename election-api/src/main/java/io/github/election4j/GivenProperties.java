/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.PropertyLookup.Elements;
import io.github.election4j.PropertyLookup.Found;
import io.github.election4j.PropertyLookup.Text;
import io.github.election4j.internal.settings.Setting;
import io.github.election4j.internal.settings.SettingPart;
import io.github.election4j.internal.settings.Settings;
import io.github.election4j.internal.settings.Spellings;
import io.github.election4j.internal.settings.WrittenText;
import io.github.election4j.spi.ElectionProperties;
import io.github.election4j.spi.PropertySource;
import io.github.election4j.spi.PropertyValues;
import io.github.election4j.spi.TransportProvider;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The properties of {@code Election.builderFrom}, and the faults found in them. Each key that a
 * {@link PropertyLookup} finds takes effect or is refused by its name.
 */
final class GivenProperties implements PropertySource {

  /** Names that the builder or the command has, and that cannot be a property. */
  private static final List<Map.Entry<String, String>> NO_KEYS =
      List.of(
          Map.entry("minElectionTimeout", "expected election-timeout as MIN..MAX"),
          Map.entry("maxElectionTimeout", "expected election-timeout as MIN..MAX"),
          Map.entry("election-timeout-min", "expected election-timeout as MIN..MAX"),
          Map.entry("election-timeout-max", "expected election-timeout as MIN..MAX"),
          Map.entry("volatileVotes", "expected state, or a call of volatileVotes() on the builder"),
          Map.entry("groups", "expected group, and a builder for each group"));

  /** Switches that other products have. They are refused if tls-cert contradicts them. */
  private static final List<String> TLS_SWITCHES =
      List.of("tls", "tls-enabled", "ssl", "ssl-enabled");

  /** Bounds the message if a map without the right prefix is given. */
  private static final int MAX_UNKNOWN_KEYS = 20;

  /** The value of a key, and its spelling in the source. A list has commas. */
  private record Given(String spelling, String value) {}

  private final PropertyLookup lookup;
  private final Map<String, Optional<Given>> byKey = new HashMap<>();
  private final Set<Fault> faults = new LinkedHashSet<>();
  private final Set<String> refusedForms = new HashSet<>();

  private GivenProperties(PropertyLookup lookup) {
    this.lookup = lookup;
  }

  static ElectionBuilder builder(PropertyLookup lookup) {
    GivenProperties properties = new GivenProperties(lookup);
    ElectionBuilder builder = ElectionProperties.builder(properties, UnaryOperator.identity());
    properties.read("group", PropertyValues::name).ifPresent(builder::group);
    // After a fault the readers skip keys, which must not then count as unknown.
    Settings.ALL.forEach(setting -> properties.given(setting.key()));
    properties.refuseContradictions();
    return builder.from(properties);
  }

  private void refuseContradictions() {
    if (has("rehearse") && has("no-rehearsal")) {
      refuse("rehearse", "given with no-rehearsal", "expected one of the two keys");
    }
    for (Map.Entry<String, String> name : NO_KEYS) {
      lookup.find(name.getKey(), false).stream()
          .filter(found -> !joined(found).isEmpty())
          .findFirst()
          .ifPresent(found -> faults.add(new Fault(found.key(), "given", name.getValue())));
    }
    for (String name : TLS_SWITCHES) {
      lookup.find(name, false).stream()
          .filter(found -> !joined(found).isEmpty())
          .filter(found -> joined(found).equalsIgnoreCase("false") == has("tls-cert"))
          .forEach(
              found ->
                  faults.add(
                      new Fault(
                          found.key(),
                          "given",
                          "expected no such key: TLS is on if tls-cert is given")));
    }
  }

  /** Collects the faults of one start, so that a builder can try again after a file was mended. */
  GivenProperties copy() {
    GivenProperties copy = new GivenProperties(lookup);
    copy.byKey.putAll(byKey);
    copy.faults.addAll(faults);
    copy.refusedForms.addAll(refusedForms);
    return copy;
  }

  /** Whether no key says who this member is. The builder then has a substitute for it. */
  boolean namesNobody() {
    return Stream.of("id", "member", "expect", "discover", "replicas").noneMatch(this::has);
  }

  /** For a builder that has become a replica by a call. */
  void requireNoId() {
    faults.removeIf(fault -> fault.setting().equals("id"));
  }

  TransportProvider applyTo(TransportProvider transport, String group) {
    return transport.withProperties(this, List.of(group));
  }

  /**
   * The faults of the properties, and then those of the builder, with keys in place of its
   * settings. Call it after {@link #applyTo}, because a transport may have keys of its own.
   *
   * @param hasStorage whether the builder has a place for the vote, which makes state optional
   */
  List<Fault> faultsWith(List<Fault> ofBuilder, boolean hasStorage) {
    List<Fault> all = new ArrayList<>(unknownKeys());
    all.addAll(faults);
    all.removeIf(fault -> hasStorage && fault.setting().equals("state") && !has("state"));
    for (Fault fault : ofBuilder) {
      // Without a storage, the fault of the key state says the same.
      if (hasStorage || !fault.setting().equals("storage")) {
        String value =
            Settings.keyOf(fault.setting())
                .map(key -> withSpelling(key, fault.value()))
                .orElse(fault.value());
        all.add(
            new Fault(nameOfSetting(fault.setting()), value, fault.ruleText(this::nameOfSetting)));
      }
    }
    return all;
  }

  /** The value is not shown, because that of an unknown key may be a secret. */
  private List<Fault> unknownKeys() {
    List<String> keys = Settings.ALL.stream().map(Setting::key).toList();
    return lookup.unreadKeys().entrySet().stream()
        .limit(MAX_UNKNOWN_KEYS)
        .map(
            unread ->
                new Fault(
                    unread.getKey(),
                    "not a setting",
                    Settings.suggest(unread.getValue(), keys)
                        .map(key -> "did you mean " + key + "?")
                        .orElse(
                            unread.getKey().startsWith(",")
                                ? "end each line of a list that continues with \\"
                                : "remove it, or see settings.md for the keys")))
        .toList();
  }

  private String nameOfSetting(String setting) {
    return Settings.keyOf(setting)
        // Without the key, the member comes from a call of the builder.
        .filter(key -> has(key) || !SettingPart.isPartOfMember(setting))
        .map(key -> ElectionProperties.nameOf(setting, name(key)))
        .orElse(setting);
  }

  @Override
  public Optional<String> value(String key) {
    return given(key).map(Given::value);
  }

  /** Frameworks map the command's variable ELECTION_MEMBERS to the plural. */
  @Override
  public String name(String key) {
    boolean plural =
        key.equals("member")
            && given(key)
                .filter(given -> Spellings.normalize(given.spelling()).endsWith("s"))
                .isPresent();
    return plural ? "members" : key;
  }

  @Override
  public void refuse(String key, String found, String rule) {

    // A value whose form is refused makes its parser fail too, with a message that would mislead.
    if (!refusedForms.contains(key)) {
      faults.add(new Fault(name(key), withSpelling(key, found), rule));
    }
  }

  private String withSpelling(String key, String found) {
    return byKey
        .getOrDefault(key, Optional.empty())
        .map(Given::spelling)
        .filter(spelling -> !spelling.equals(name(key)))
        .map(spelling -> "%s (given as %s)".formatted(found, spelling))
        .orElse(found);
  }

  private Optional<Given> given(String key) {
    if (!byKey.containsKey(key)) {
      Optional<Setting> setting = Settings.named(key).filter(row -> row.key().equals(key));
      List<Found> found = find(key, setting);
      byKey.put(
          key, found.stream().findFirst().map(first -> new Given(first.key(), joined(first))));
      if (!found.isEmpty()) {
        checkForm(key, found, setting);
      }
    }
    return byKey.getOrDefault(key, Optional.empty());
  }

  /** A blank value is absent. A key of a custom transport has no {@code setting}. */
  private List<Found> find(String key, Optional<Setting> setting) {

    return Stream.concat(Stream.of(key), setting.stream().flatMap(row -> row.otherNames().stream()))
        .flatMap(name -> lookup.find(name, isList(setting)).stream())
        .filter(found -> !joined(found).isEmpty())
        .toList();
  }

  private static boolean isList(Optional<Setting> setting) {
    return setting.map(row -> Settings.hasList(row.key())).orElse(true);
  }

  private static String joined(Found found) {
    return switch (found) {
      case Text text -> WrittenText.strip(text.value());
      case Elements list ->
          String.join(",", list.byIndex().values().stream().map(WrittenText::strip).toList());
    };
  }

  private void checkForm(String key, List<Found> found, Optional<Setting> setting) {
    boolean isPath = setting.filter(Setting::isPath).isPresent();
    Found first = found.getFirst();
    String value = joined(first);
    for (Found other : found) {
      if (other instanceof Elements list) {
        if (list.byIndex().size() > 1 && !isList(setting)) {
          refuseForm(key, "a list", "expected one value");
        }
        gapIn(list)
            .ifPresent(
                index ->
                    refuseForm(
                        key,
                        "a list without [%d]".formatted(index),
                        "expected indexes from 0 without a gap"));
      }
      // Frameworks return one value for several spellings, and a list also as a text.
      if (!Settings.valuesOf(key, joined(other)).equals(Settings.valuesOf(key, value))) {
        String kind = other instanceof Elements ? "the list " + other.key() + "[...]" : other.key();
        refuseForm(key, "given with " + kind, "expected one of the two keys");
      }
    }
    // Properties have lost their escapes, so only the disk can show that a path is meant so.
    if (!(isPath && WrittenText.exists(value))) {
      WrittenText.commentRule(value, isPath)
          .or(() -> isPath ? WrittenText.pathRule(value) : Optional.empty())
          .ifPresent(
              rule ->
                  refuseForm(
                      key, WrittenText.mayBeSecret(key) ? "not a path" : "'" + value + "'", rule));
    }
  }

  private static Optional<Integer> gapIn(Elements list) {
    return Stream.iterate(0, index -> index < list.byIndex().size(), index -> index + 1)
        .filter(index -> !list.byIndex().containsKey(index))
        .findFirst();
  }

  private void refuseForm(String key, String found, String rule) {
    refuse(key, found, rule);
    refusedForms.add(key);
  }
}
