/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.testkit;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * Captures standard error during a test class, and prints it if a test fails. Every class that
 * starts members in this JVM needs this extension, because the command's loggers ignore the build's
 * logging configuration.
 */
public final class CapturedLog implements BeforeAllCallback, AfterAllCallback, TestWatcher {

  private static final PrintStream CONSOLE = System.err;
  private static final ByteArrayOutputStream WRITTEN = new ByteArrayOutputStream();

  /**
   * The number of test classes that are capturing now. Concurrent classes overlap when one JVM runs
   * them all, so only the last class restores the stream.
   */
  private static final AtomicInteger CLASSES = new AtomicInteger();

  /**
   * Returns the lines that were captured since the start of the test class, or since its last
   * failed test.
   */
  public String text() {
    return WRITTEN.toString(StandardCharsets.UTF_8);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    if (CLASSES.getAndIncrement() == 0) {
      WRITTEN.reset();
    }
    System.setErr(new PrintStream(WRITTEN, true, StandardCharsets.UTF_8));
  }

  @Override
  public void testFailed(ExtensionContext context, Throwable cause) {
    CONSOLE.print(text());
    WRITTEN.reset();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (CLASSES.decrementAndGet() == 0) {
      System.setErr(CONSOLE);
    }
  }
}
