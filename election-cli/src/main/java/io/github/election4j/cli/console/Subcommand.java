/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import io.github.election4j.internal.settings.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Supplier;

public abstract class Subcommand {

  public static final int EXIT_DONE = 0;
  public static final int EXIT_NOT_DONE = 1;
  public static final int EXIT_USAGE = 2;

  public final String summary;
  public final String synopsis;
  private final String name;
  private final Supplier<Options> options;

  /**
   * Creates a subcommand. The options are built lazily, because most invocations need only one
   * subcommand's options.
   */
  protected Subcommand(String name, String summary, String synopsis, Supplier<Options> options) {
    this.name = name;
    this.summary = summary;
    this.synopsis = synopsis;
    this.options = options;
  }

  public final String name() {
    return name;
  }

  /**
   * Returns the help text that follows the options, from the {@code .txt} resource named after the
   * class. An indented line in the resource continues the previous line.
   */
  final String notes() {
    return resource(getClass(), getClass().getSimpleName() + ".txt")
        .replaceAll("\\n +", " ")
        .strip();
  }

  public static String resource(Class<?> near, String name) {
    try (InputStream in = Objects.requireNonNull(near.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  public final Options options() {
    return options.get();
  }

  /**
   * Warns of a setting's variable that this subcommand does not read. A refusal would break probes
   * and queries that share their environment with a Java service.
   */
  protected void onUnreadVariable(Options.Option option, String message, Arguments arguments) {
    if (Settings.named(option.name()).isPresent()) {
      arguments.warn(message);
    }
  }

  public abstract int run(Arguments arguments, Terminal terminal)
      throws UsageException, InterruptedException;
}
