/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import io.github.election4j.Schedule;
import io.github.election4j.wire.PlainText;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The names of the scheduled jobs of one election, and the checks of a new job. Thread-safe. */
public final class JobNames {

  private static final int MAX_JOBS = 10_000;

  private static final int MAX_NAME_LENGTH = 256;

  private final Set<String> names = ConcurrentHashMap.newKeySet();

  /** Checks a new job, and reserves its name. Calls the function of its schedule once. */
  public void add(String name, Schedule schedule, Instant now) {
    if (name.isBlank() || name.length() > MAX_NAME_LENGTH) {
      String start = name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH));
      throw refusal(start, "expected a name of 1 to 256 characters that is not blank");
    }
    boolean runs;
    try {
      runs = schedule.next(now).isPresent() || schedule.delay().isPresent();
    } catch (RuntimeException invalid) {
      String cause = invalid instanceof IllegalArgumentException ? invalid.getMessage() : null;
      throw new IllegalArgumentException(
          message(name, cause != null ? cause : "its function threw " + invalid), invalid);
    }
    if (!runs) {
      throw refusal(name, "its schedule has no tick after " + now + "; expected at least one");
    }
    if (names.size() >= MAX_JOBS) {
      throw refusal(name, "the election already has " + MAX_JOBS + " jobs, which is the limit");
    }
    if (!names.add(name)) {
      throw refusal(name, "another job has that name; give each job a name of its own");
    }
  }

  private static IllegalArgumentException refusal(String name, String reason) {
    return new IllegalArgumentException(message(name, reason));
  }

  private static String message(String name, String reason) {
    return PlainText.line("job '" + name + "' cannot be scheduled: " + reason);
  }

  public void remove(String name) {
    names.remove(name);
  }

  public boolean isEmpty() {
    return names.isEmpty();
  }
}
