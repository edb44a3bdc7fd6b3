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
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Installs the command's logger, as {@code Main} does, and captures standard error while a test
 * class runs. Standard error belongs to the whole JVM, so the class must be {@code @Isolated}.
 */
public final class CapturedLog implements BeforeAllCallback, AfterAllCallback {

  private final PrintStream usual = System.err;
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();

  /** Returns the lines that were captured since the test class started. */
  public String text() {
    return written.toString(StandardCharsets.UTF_8);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    Loggers.replaceWith(MessageLogger::new);
    System.setErr(new PrintStream(written, true, StandardCharsets.UTF_8));
  }

  /** Passes the captured lines on, because they explain a failed test. */
  @Override
  public void afterAll(ExtensionContext context) {
    System.setErr(usual);
    usual.print(text());
  }
}
