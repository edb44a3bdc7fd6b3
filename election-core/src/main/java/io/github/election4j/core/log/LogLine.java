/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.log;

import io.github.election4j.internal.settings.ReplicaIds;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A line that is not written yet.
 *
 * @param text called by the log thread, and only if the level is enabled; by any thread for a
 *     warning
 * @param repeatsEvent whether the line says no more than an event does
 */
record LogLine(
    Level level,
    Source source,
    Supplier<String> text,
    Optional<Throwable> cause,
    boolean repeatsEvent) {

  /** Who logs a line. */
  record Source(String group, String member, long term) {

    static final String UNKNOWN = "-";
    static final long NO_TERM = -1;

    String prefix() {
      return "group=%s member=%s term=%s "
          .formatted(group, member, term == NO_TERM ? UNKNOWN : Long.toString(term));
    }
  }

  /** A line at the same level, for the same logger, without an exception. */
  LogLine with(Source otherSource, Supplier<String> otherText) {
    return new LogLine(level, otherSource, otherText, Optional.empty(), repeatsEvent);
  }

  LogLine atDebug() {
    return new LogLine(Level.DEBUG, source, text, cause, false);
  }

  String format() {
    return ReplicaIds.asAddresses(source.prefix() + text.get());
  }
}
