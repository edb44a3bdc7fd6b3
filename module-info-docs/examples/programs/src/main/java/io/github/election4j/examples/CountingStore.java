/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import java.util.concurrent.atomic.AtomicLong;

/** The store of {@link StandbyService}, which only counts the entries. Replace it with your own. */
final class CountingStore implements Store {

  private final long term;
  private final AtomicLong entries = new AtomicLong();

  CountingStore(long term) {
    this.term = term;
  }

  @Override
  public void write(String entry) {
    if (entry.isBlank()) {
      throw new IllegalArgumentException("the entry is blank");
    }
    entries.incrementAndGet();
  }

  @Override
  public void cleanUp() {}

  @Override
  public void close() {
    System.out.println("entries in term " + term + ": " + entries);
  }
}
