/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

/**
 * The counters beyond the released {@code ElectionCounters}, whose records cannot grow. Each is
 * incremented by {@link GroupListener#count}, and appears under its key in {@code
 * Election.namedCounters()}, in {@code election status --json} and in JMX.
 */
public enum Counter {
  /** The times in force have become longer. */
  TIMES_STRETCHED("times-stretched"),

  /** The times in force have become shorter. */
  TIMES_SHORTENED("times-shortened");

  private final String key;

  Counter(String key) {
    this.key = key;
  }

  /** The name that operators read. Scripts depend on it. */
  public String key() {
    return key;
  }
}
