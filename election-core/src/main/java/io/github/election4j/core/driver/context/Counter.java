/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

/**
 * Counters that are not part of {@code ElectionCounters}, because a new component would break the
 * callers of its public records. Each counter is incremented by {@link GroupListener#count}, and
 * appears under its key in {@code Election.namedCounters()}, in {@code election status --json} and
 * in JMX.
 */
public enum Counter {
  /** How often the member's promise and timeouts ({@link TimesInForce}) were lengthened. */
  TIMES_STRETCHED("times-stretched"),

  /** How often the member's promise and timeouts ({@link TimesInForce}) were shortened. */
  TIMES_SHORTENED("times-shortened"),

  /** How often this leader has resumed a lease that had expired in a pause. */
  LEASES_RESUMED("leases-resumed");

  private final String key;

  Counter(String key) {
    this.key = key;
  }

  /** The counter's name in reports to operators. Do not change it, because scripts depend on it. */
  public String key() {
    return key;
  }
}
