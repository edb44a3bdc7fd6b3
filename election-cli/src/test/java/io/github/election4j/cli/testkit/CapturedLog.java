/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.testkit;

import io.github.election4j.cli.console.MessageLogger;
import io.github.election4j.internal.log.Loggers;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * Captures standard error while a test class runs, and prints the captured output if a test fails.
 * It also installs the command's logger, as {@code Main} does. Every class that starts members in
 * this JVM needs this extension, because that logger ignores the build's logging configuration.
 */
public final class CapturedLog implements BeforeAllCallback, AfterAllCallback, TestWatcher {

  private static final PrintStream CONSOLE = System.err;
  private static final ByteArrayOutputStream WRITTEN = new ByteArrayOutputStream();

  /**
   * The number of test classes that are currently capturing standard error. Test classes can run
   * concurrently in one JVM, so only the last class to finish restores the original stream.
   */
  private static final AtomicInteger CLASSES = new AtomicInteger();

  /**
   * Returns the lines that were captured since the test class started, or since the most recent
   * test failure.
   */
  public String text() {
    return WRITTEN.toString(StandardCharsets.UTF_8);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    if (CLASSES.getAndIncrement() == 0) {
      WRITTEN.reset();
    }
    Loggers.replaceWith(MessageLogger::new);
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
