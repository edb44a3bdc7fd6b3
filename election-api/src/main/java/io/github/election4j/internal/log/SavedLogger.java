/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.log;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.logging.ConsoleHandler;
import java.util.logging.FileHandler;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.SocketHandler;
import java.util.logging.StreamHandler;

/**
 * Writes to the handlers that a {@code java.util.logging} logger had before the shutdown. The JDK
 * closes these handlers, but the console handler and the bridges to other frameworks still work
 * after they are closed. If a handler no longer works, the message is written to standard error.
 *
 * <p>This is the only class in the library that needs the {@code java.logging} module.
 */
record SavedLogger(String name, int threshold, Optional<Filter> filter, List<Handler> handlers)
    implements System.Logger {

  /**
   * Returns whether the JDK's default log manager is in use. Other log managers, such as those of
   * Tomcat and Quarkus, handle the shutdown themselves.
   */
  static boolean isNeeded() {
    return LogManager.getLogManager().getClass() == LogManager.class;
  }

  /** Copies a logger's effective level and its handlers, including inherited handlers. */
  static SavedLogger of(String name) {
    Logger logger = Logger.getLogger(name);
    List<Handler> handlers = new ArrayList<>();
    for (Logger each = logger; each != null; each = each.getParent()) {
      handlers.addAll(List.of(each.getHandlers()));
      if (!each.getUseParentHandlers()) {
        break;
      }
    }
    return new SavedLogger(
        name, thresholdOf(logger), Optional.ofNullable(logger.getFilter()), handlers);
  }

  private static int thresholdOf(Logger logger) {
    for (Logger each = logger; each != null; each = each.getParent()) {
      java.util.logging.Level level = each.getLevel();
      if (level != null) {
        return level.intValue();
      }
    }
    return Level.INFO.getSeverity();
  }

  @Override
  public String getName() {
    return name;
  }

  /**
   * Compares the numbers directly, because the severities of {@link System.Logger} equal the level
   * values of {@code java.util.logging}.
   */
  @Override
  public boolean isLoggable(Level level) {
    return level.getSeverity() >= threshold;
  }

  @Override
  public void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {
    LogRecord line = recordOf(level, message);
    line.setThrown(thrown);
    publish(line);
  }

  @Override
  public void log(Level level, ResourceBundle bundle, String format, Object... parameters) {
    LogRecord line = recordOf(level, format);
    line.setParameters(parameters);
    publish(line);
  }

  private LogRecord recordOf(Level level, String message) {
    LogRecord line =
        new LogRecord(java.util.logging.Level.parse(String.valueOf(level.getSeverity())), message);
    line.setLoggerName(name);
    return line;
  }

  private void publish(LogRecord line) {
    int severity = line.getLevel().intValue();
    if (severity < threshold || (filter.isPresent() && !filter.get().isLoggable(line))) {
      return;
    }
    boolean missed = false;
    boolean onConsole = false;
    for (Handler handler : handlers) {
      if (stopsWhenClosed(handler)) {
        missed |= severity >= handler.getLevel().intValue();
      } else {
        onConsole |= handler instanceof ConsoleHandler && handler.isLoggable(line);
        handler.publish(line);
        // The handler is already closed, so nothing else would flush its buffer.
        handler.flush();
        missed |= wasClosed(handler, line);
      }
    }
    if (missed && !onConsole) {
      System.err.print(new SimpleFormatter().format(line));
    }
  }

  /**
   * Returns whether a {@link StreamHandler} has been closed; called after publishing to the
   * handler. A {@code StreamHandler} subclass stops writing once closed, unless the subclass
   * overrides {@code close}. The handler is considered closed if {@code isLoggable} rejects a
   * record that the handler's level and filter accept.
   */
  private static boolean wasClosed(Handler handler, LogRecord line) {
    Filter own = handler.getFilter();
    return handler instanceof StreamHandler
        && !handler.isLoggable(line)
        && line.getLevel().intValue() >= handler.getLevel().intValue()
        && (own == null || own.isLoggable(line));
  }

  /**
   * Returns whether a handler stops writing when it is closed. The result is based on the handler's
   * type rather than its current state, because a handler that is still open may be closed before
   * the record is written.
   */
  private static boolean stopsWhenClosed(Handler handler) {
    return handler instanceof FileHandler
        || handler instanceof SocketHandler
        || handler.getClass() == StreamHandler.class;
  }
}
