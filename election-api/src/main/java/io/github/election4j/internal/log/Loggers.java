/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.log;

import java.lang.System.Logger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds loggers that still work while the JVM shuts down.
 *
 * <p>{@code java.util.logging} removes all handlers and levels in its own shutdown hook, which runs
 * at the same time as the hook that closes a member. The reset also removes Spring Boot's bridge to
 * the application's log. Therefore each call of {@link #get} saves the handlers and levels of the
 * library's loggers, and during a shutdown the method returns a {@link SavedLogger} instead of the
 * system logger. The configuration of {@code java.util.logging} is only read, never changed.
 *
 * @since 0.1
 */
public final class Loggers {

  /** The name of the core module's logger. */
  public static final String CORE = "io.github.election4j.core";

  /** The name of the logger for core messages that merely duplicate an {@code ElectionEvent}. */
  public static final String EVENTS = CORE + ".events";

  /** The name of the socket transport's logger. */
  public static final String SOCKET = "io.github.election4j.transport.socket";

  private static volatile Map<String, Logger> saved = Map.of();

  private static volatile Optional<Function<String, Logger>> replacement = Optional.empty();

  private Loggers() {}

  /**
   * Sends the library's messages to other loggers than the system's. The command uses this method
   * instead of providing a {@code System.LoggerFinder}, which would also take over the logging of
   * any application that is linked with the command.
   *
   * @param loggers returns the logger for a name
   */
  public static void replaceWith(Function<String, Logger> loggers) {
    replacement = Optional.of(loggers);
  }

  /**
   * Returns the logger for one log message. Do not cache the logger, because a shutdown may begin
   * before the next message. This method may block, just as logging may, so call it only from a
   * thread that writes the log.
   *
   * @param name the logger's name; only the constants of this class have a substitute
   * @return the logger from {@link #replaceWith}, or else the system logger, or a substitute logger
   *     during a shutdown
   */
  public static Logger get(String name) {
    Logger logger = replacement.orElse(System::getLogger).apply(name);
    // Check the module first, because SavedLogger cannot be loaded without java.logging.
    if (!"java.logging".equals(logger.getClass().getModule().getName())
        || !SavedLogger.isNeeded()) {
      return logger;
    }
    // Save all loggers at once, because the transport may log for the first time during shutdown.
    Map<String, Logger> current = new HashMap<>();
    for (String each : List.of(CORE, EVENTS, SOCKET)) {
      current.put(each, SavedLogger.of(each));
    }
    // Check for a shutdown after copying, because the copy is incomplete if a shutdown began while
    // it was being made.
    if (isJvmShuttingDown()) {
      return saved.getOrDefault(name, logger);
    }
    saved = current;
    return logger;
  }

  /**
   * Returns whether the JVM is shutting down. The result becomes true before any shutdown hook
   * starts.
   *
   * @return true once the shutdown has begun
   */
  public static boolean isJvmShuttingDown() {
    try {
      // The JDK has no method to query the shutdown state, but removeShutdownHook throws during a
      // shutdown. Otherwise the call has no effect, because the current thread is not a registered
      // hook.
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException shuttingDown) {
      return true;
    } catch (SecurityException notAllowedToAsk) {
      return false;
    }
  }
}
