/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.testjvm;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.TestWatcher;
import org.opentest4j.TestAbortedException;

/**
 * Sends the standard error of a test JVM, and with it the library's log, to a file, and prints the
 * file's name when a test fails. Tests cause many errors on purpose, and on the console those would
 * make a passing build look broken.
 *
 * <p>All tests of the JVM share the file, because the library logs on threads of its own. A failure
 * is also noted in the file, so the errors of the failed test are the lines before that note.
 */
public final class StandardErrorFile
    implements TestWatcher, AfterAllCallback, InvocationInterceptor {

  private static final Path FILE =
      Path.of("target", "surefire-reports", "stderr-" + ProcessHandle.current().pid() + ".log")
          .toAbsolutePath();

  private static final PrintStream CONSOLE = System.err;
  private static final PrintStream TO_FILE = open();

  static {
    System.setErr(TO_FILE);
  }

  /** JUnit finds this extension as a service. */
  public StandardErrorFile() {}

  private static PrintStream open() {
    try {
      Files.createDirectories(FILE.getParent());
      return new PrintStream(Files.newOutputStream(FILE), true, StandardCharsets.UTF_8);
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot create " + FILE, failure);
    }
  }

  @Override
  public void testFailed(ExtensionContext test, Throwable failure) {
    report(test, failure);
  }

  /** Reports a failure of {@code @BeforeAll} or {@code @AfterAll}, which no watcher sees. */
  @Override
  public void afterAll(ExtensionContext testClass) {
    testClass.getExecutionException().ifPresent(failure -> report(testClass, failure));
  }

  /** Reports a failure of a dynamic test, which no watcher sees either. */
  @Override
  public void interceptDynamicTest(
      Invocation<Void> invocation, DynamicTestInvocationContext dynamic, ExtensionContext test)
      throws Throwable {
    try {
      invocation.proceed();
    } catch (Throwable failure) {
      report(test, failure);
      throw failure;
    }
  }

  private static void report(ExtensionContext context, Throwable failure) {
    if (!(failure instanceof TestAbortedException)) {
      TO_FILE.println("FAILED: " + context.getUniqueId());
      CONSOLE.println("\"%s\" failed. The log is in %s".formatted(context.getDisplayName(), FILE));
    }
  }
}
