/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import io.github.election4j.internal.log.Loggers;
import io.github.election4j.wire.PlainText;
import java.text.MessageFormat;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;

/**
 * Writes the library's warnings and the core module's INFO messages to standard error. INFO
 * messages that merely duplicate an event are omitted: the core logs those messages to a child
 * logger, for which only warnings are enabled.
 */
public record MessageLogger(String name) implements System.Logger {
  @Override
  public String getName() {
    return name;
  }

  @Override
  public boolean isLoggable(Level level) {
    Level threshold = name.equals(Loggers.CORE) ? Level.INFO : Level.WARNING;
    return level != Level.OFF && level.compareTo(threshold) >= 0;
  }

  @Override
  public void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {
    if (isLoggable(level)) {
      String cause = Optional.ofNullable(thrown).map(because -> ": " + because).orElse("");
      write(level, message + cause);
    }
  }

  @Override
  public void log(Level level, ResourceBundle bundle, String format, Object... parameters) {
    if (isLoggable(level)) {
      boolean plain = parameters == null || parameters.length == 0;
      write(level, plain ? format : new MessageFormat(format, Locale.ROOT).format(parameters));
    }
  }

  private void write(Level level, String message) {
    // Sanitize the message, because an exception may contain text from an unknown client.
    String time = Timestamps.timeOfDay(Instant.now());
    System.err.println(PlainText.line(time + "  " + level + " " + name + ": " + message));
  }
}
