/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.spi.ElectionProperties;
import io.github.election4j.spi.PropertySource;
import io.github.election4j.spi.PropertyValues;
import io.github.election4j.spi.TransportProvider;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The properties of {@link Election#builderFrom(Function)}, and the faults found in them. */
final class GivenProperties implements PropertySource {

  /** Ends the search in a source that has a value for every index. */
  private static final int MOST_ELEMENTS = 1_000;

  private final Function<String, String> source;
  private final Set<Fault> faults = new LinkedHashSet<>();

  private GivenProperties(Function<String, String> source) {
    this.source = source;
  }

  static ElectionBuilder builder(Function<String, String> source) {
    GivenProperties properties = new GivenProperties(source);
    if (properties.lookUp("member").isPresent() && properties.lookUp("members").isPresent()) {
      properties.refuse("member", "given with members", "expected one of the two keys");
    }
    ElectionBuilder builder = ElectionProperties.builder(properties, UnaryOperator.identity());
    properties.read("group", PropertyValues::name).ifPresent(builder::group);
    properties.value("transport").ifPresent(builder::transport);
    return builder.from(properties);
  }

  /** Collects the faults of one start, so that a builder can try again after a file was mended. */
  GivenProperties copy() {
    GivenProperties copy = new GivenProperties(source);
    copy.faults.addAll(faults);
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
   * settings.
   *
   * @param hasStorage whether the builder has a place for the vote, which makes state optional
   */
  List<Fault> faultsWith(List<Fault> ofBuilder, boolean hasStorage) {
    List<Fault> all = new ArrayList<>(faults);
    all.removeIf(fault -> hasStorage && fault.setting().equals("state") && !has("state"));
    for (Fault fault : ofBuilder) {
      // Without a storage, the fault of the key state says the same.
      if (hasStorage || !fault.setting().equals("storage")) {
        String rule = fault.ruleText(this::nameOfSetting);
        all.add(new Fault(nameOfSetting(fault.setting()), fault.value(), rule));
      }
    }
    return all;
  }

  private String nameOfSetting(String setting) {
    String key = ElectionProperties.keyOf(setting);
    // Without the key, the member that a description refers to comes from a call of the builder.
    return setting.contains(" ") && !has(key)
        ? setting
        : ElectionProperties.nameOf(setting, name(key));
  }

  @Override
  public Optional<String> value(String key) {
    return lookUp(name(key));
  }

  /** Frameworks map the command's variable ELECTION_MEMBERS to the plural. */
  @Override
  public String name(String key) {
    return key.equals("member") && lookUp(key).isEmpty() && lookUp("members").isPresent()
        ? "members"
        : key;
  }

  @Override
  public void refuse(String key, String found, String rule) {
    faults.add(new Fault(name(key), found, rule));
  }

  private Optional<String> lookUp(String key) {
    return text(key).or(() -> elements(key));
  }

  private Optional<String> elements(String key) {
    List<String> elements = new ArrayList<>();
    while (elements.size() < MOST_ELEMENTS) {
      String element = source.apply(key + "[" + elements.size() + "]");
      if (element == null) {
        break;
      }
      elements.add(element.strip());
    }
    return Optional.of(String.join(",", elements)).filter(text -> !text.isEmpty());
  }

  private Optional<String> text(String key) {
    return Optional.ofNullable(source.apply(key))
        .map(String::strip)
        .filter(text -> !text.isEmpty());
  }
}
