/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import io.github.election4j.spi.PropertySource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Adapts the options to the library's property parsers, and prefixes each error message with the
 * location where the option was set.
 */
record OptionProperties(Arguments arguments, Consumer<String> faults) implements PropertySource {

  @Override
  public boolean has(String key) {
    return arguments.has(key);
  }

  @Override
  public Optional<String> value(String key) {
    return arguments.text(key);
  }

  @Override
  public List<String> values(String key) {
    return arguments.values(key);
  }

  @Override
  public String name(String key) {
    return arguments.source(key).name();
  }

  @Override
  public void refuse(String key, String found, String rule) {
    if (!arguments.isRefused(key)) {
      faults.accept("%s is %s; %s".formatted(arguments.source(key), found, rule));
    }
  }

  @Override
  public void missing(String key, String rule) {
    faults.accept(name(key) + " is missing");
  }

  @Override
  public void unusable(String key, String found, String reason) {
    faults.accept(arguments.source(key) + ": " + reason);
  }
}
