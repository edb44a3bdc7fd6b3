/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reports its load, each use and its close as a line, and a use of a closed store as a fault. */
final class RecordingStore implements Store {

  /** An entry whose request waits for the test, as each job does. */
  static final String HELD = "held";

  /** The start of an entry that is reported as a line when its request runs. */
  static final String NUMBERED = "request ";

  static final String FAULT = "FAULT";

  private final long term;
  private final Consumer<String> lines;
  private final Supplier<CountDownLatch> gate;
  private volatile boolean isOpen = true;

  RecordingStore(long term, Consumer<String> lines, Supplier<CountDownLatch> gate) {
    this.term = term;
    this.lines = lines;
    this.gate = gate;
    lines.accept("loaded " + term);
  }

  /** Creates a store whose uses never wait. */
  RecordingStore(long term, Consumer<String> lines) {
    this(term, lines, () -> new CountDownLatch(0));
  }

  @Override
  public void write(String entry) throws InterruptedException {
    if (entry.isBlank()) {
      throw new IllegalArgumentException("the entry is blank");
    }
    if (entry.startsWith(NUMBERED)) {
      lines.accept(entry);
    }
    use("request", entry.equals(HELD) ? gate.get() : new CountDownLatch(0));
  }

  @Override
  public void cleanUp() throws InterruptedException {
    use("job", gate.get());
  }

  private void use(String user, CountDownLatch mayEnd) throws InterruptedException {
    try {
      if (mayEnd.getCount() > 0) {
        lines.accept("holding " + user);
      }
      mayEnd.await();
    } finally {
      if (!isOpen) {
        lines.accept(FAULT + ": a " + user + " has used the closed store of term " + term);
      }
    }
  }

  @Override
  public void close() {
    isOpen = false;
    lines.accept("closed " + term);
  }
}
