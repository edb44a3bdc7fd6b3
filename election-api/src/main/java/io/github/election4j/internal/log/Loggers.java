/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.log;

import java.lang.System.Logger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds loggers that still work while the JVM shuts down.
 *
 * <p>{@code java.util.logging} removes all handlers and levels in a shutdown hook of its own, which
 * runs at the same time as the hook that closes a member. That also removes Spring Boot's bridge to
 * the application's log. So each lookup saves the handlers and levels of the library's loggers, and
 * during a shutdown a lookup returns the {@link SavedLogger} instead of the system logger. The
 * configuration of {@code java.util.logging} is only read, never changed.
 *
 * @since 0.1
 */
public final class Loggers {

  /** The logger of the core. */
  public static final String CORE = "io.github.election4j.core";

  /** The logger for lines of the core that only repeat an event. */
  public static final String EVENTS = CORE + ".events";

  /** The logger of the socket transport. */
  public static final String SOCKET = "io.github.election4j.transport.socket";

  private static volatile Map<String, Logger> saved = Map.of();

  private Loggers() {}

  /**
   * Returns the logger for one line. Do not keep it, because a shutdown may begin before the next
   * line. This method may block, as a logger may, so only the thread of a log calls it.
   *
   * @param name one of the constants of this class
   * @return the system logger, or its substitute during a shutdown
   */
  public static Logger get(String name) {
    Logger logger = System.getLogger(name);
    // This check comes first, because SavedLogger cannot be loaded in an image without the module.
    if (!"java.logging".equals(logger.getClass().getModule().getName())
        || !SavedLogger.isNeeded()) {
      return logger;
    }
    // All loggers are saved together, because the transport's first line may be part of the close.
    Map<String, Logger> current = new HashMap<>();
    for (String each : List.of(CORE, EVENTS, SOCKET)) {
      current.put(each, SavedLogger.of(each));
    }
    // Checked after the copy, because a shutdown that begins meanwhile leaves the copy incomplete.
    if (isJvmShuttingDown()) {
      return saved.getOrDefault(name, logger);
    }
    saved = current;
    return logger;
  }

  /**
   * Tells whether the JVM is shutting down. The answer changes before any shutdown hook starts.
   *
   * @return true from then on
   */
  public static boolean isJvmShuttingDown() {
    try {
      // The JDK has no query for this. A running thread is no waiting hook, so nothing is removed.
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException shuttingDown) {
      return true;
    } catch (SecurityException notAllowedToAsk) {
      return false;
    }
  }
}
