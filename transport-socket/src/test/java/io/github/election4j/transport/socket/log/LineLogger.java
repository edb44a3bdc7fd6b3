/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.log;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.ResourceBundle;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Keeps the lines of a log, and their levels. */
public final class LineLogger implements System.Logger {

  public final List<Level> levels = new CopyOnWriteArrayList<>();
  private final List<String> lines;

  public LineLogger(List<String> lines) {
    this.lines = lines;
  }

  @Override
  public String getName() {
    return "lines";
  }

  @Override
  public boolean isLoggable(Level level) {
    return true;
  }

  @Override
  public void log(Level level, Supplier<String> message) {
    levels.add(level);
    lines.add(message.get());
  }

  @Override
  public void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {
    levels.add(level);
    lines.add(message);
  }

  @Override
  public void log(Level level, ResourceBundle bundle, String format, Object... parameters) {
    levels.add(level);
    lines.add(format);
  }
}
